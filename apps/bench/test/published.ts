import { fileURLToPath } from "node:url";
import { formatNumber } from "../src/harness/figures/format-number.ts";
import { readReport } from "../src/report/json/read-report.ts";
import type { ScenarioResult } from "../src/scenarios/run/scenario-result.ts";

export const published: ScenarioResult = readReport(
  fileURLToPath(new URL("../../../docs/benchmarks/published.json", import.meta.url)),
);

const contended = published.results.find(
  ({ strategy, scenario }) => strategy === "redis-ioredis" && scenario === "contended",
);

/** Holdfast's new holders per second on Redis, the first figure of the page. */
export const firstFigure: string = formatNumber(
  contended?.metrics["switchesPerSecond"]?.median ?? Number.NaN,
  "per-second",
);
