import { fileURLToPath } from "node:url";
import { formatNumber } from "../src/harness/figures/format-number.ts";
import { asScenarioResult, readResult } from "../src/report/json/read-result.ts";
import type { ScenarioResult } from "../src/scenarios/run/scenario-result.ts";

const FILE = fileURLToPath(new URL("../../../docs/benchmarks/published.json", import.meta.url));

export const published: ScenarioResult = asScenarioResult(readResult(FILE), FILE);

const contended = published.results.find(
  ({ strategy, scenario }) => strategy === "redis-ioredis" && scenario === "contended",
);

/** Holdfast's new holders per second on Redis, the first figure of the page. */
export const firstFigure: string = formatNumber(
  contended?.metrics["switchesPerSecond"]?.median ?? Number.NaN,
  "per-second",
);
