import { fixtures } from "../../tools/backends/dist/index.js";
import { defineIdleTests } from "./idle-tests.ts";

// `outages.test.ts` covers the other backends.
defineIdleTests(fixtures.filter(({ suite }) => suite !== "test"));
