import { readFileSync } from "node:fs";
import type { WorkloadResult } from "../../workload/workload-result.ts";

const OBJECT_FIELDS = ["machine", "versions", "settings", "conclusion"];
const ARRAY_FIELDS = ["flags", "percentiles", "rows", "notMeasured"];

/** Returns undefined if the file is unreadable or is not the `--json` result of a workload. `readReport` reports why. */
export function readWorkloadResult(file: string): WorkloadResult | undefined {
  try {
    const value = JSON.parse(readFileSync(file, "utf8"));
    const isResult =
      value.kind === "workload" &&
      OBJECT_FIELDS.every((field) => value[field] instanceof Object) &&
      ARRAY_FIELDS.every((field) => Array.isArray(value[field]));
    return isResult ? value : undefined;
  } catch {
    return undefined;
  }
}
