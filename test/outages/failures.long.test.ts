import { fixtures } from "../../tools/backends/dist/index.js";
import { defineFailureTests } from "./failure-tests.ts";

defineFailureTests(fixtures.map((fixture) => ({ fixture })));
