import { fixtures } from "../../tools/backends/dist/index.js";
import { defineOutageTests } from "./outage-tests.ts";

defineOutageTests(
  fixtures.filter(({ suite }) => suite === "test").map((fixture) => ({ fixture })),
  10_000,
);
