import { counted } from "@holdfast/command-line";
import { formatNumber } from "../../harness/figures/format-number.ts";
import { waitText } from "../../workload/conclusion.ts";
import { pageNaming } from "../../workload/naming.ts";
import type { WorkloadResult, WorkloadRow } from "../../workload/workload-result.ts";

/** In the order of the chart, so that a row without a reliable p99 never leads. */
const STATES = ["measured", "missed", "inconclusive", "failed"] as const;

/** What the chart shows for one backend. A failed request counts as an infinite wait. */
export interface P99Bar {
  readonly label: string;
  readonly state: (typeof STATES)[number];
  /** The p99 and any fault, so that the state does not depend on colour. */
  readonly figure: string;
  readonly p99Ms: number;
  /** Empty for a failed row. */
  readonly roundsMs: readonly number[];
}

/** Returns a bar for each of Holdfast's rows, best first. */
export function p99Bars(result: WorkloadResult): readonly P99Bar[] {
  const naming = pageNaming(result);
  return result.rows
    .filter(({ isPeer }) => !isPeer)
    .map((row) => ({ label: naming.backend(row.id), ...barOf(row) }))
    .toSorted((a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state) || a.p99Ms - b.p99Ms);
}

function barOf(row: WorkloadRow): Omit<P99Bar, "label"> {
  const { p99Ms, overlaps, failures, inconclusive, meetsTarget } = row;
  const failed = { state: "failed", p99Ms: Number.POSITIVE_INFINITY, roundsMs: [] } as const;
  if (overlaps > 0) return { ...failed, figure: counted(overlaps, "overlap") };
  if (p99Ms === null) {
    if (failures === 0) return { ...failed, p99Ms: 0, figure: "no requests" };
    return { ...failed, figure: `${counted(failures, "request")} failed` };
  }
  const verdict = meetsTarget === false ? "missed" : "measured";
  const state = inconclusive ? "inconclusive" : verdict;
  const figure = [
    waitText(p99Ms),
    ...(state === "measured" ? [] : [state]),
    ...(failures > 0 ? [`${formatNumber(failures, "count")} failed`] : []),
  ].join(", ");
  const roundsMs = row.roundP99Ms.map((ms) => ms ?? Number.POSITIVE_INFINITY);
  return { state, figure, p99Ms, roundsMs };
}
