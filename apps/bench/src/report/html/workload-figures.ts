import { html, type Markup } from "@holdfast/command-line/markup";
import { pageNaming } from "../../workload/naming.ts";
import { PAIRED_ROUNDS_MIN, RANKED_FIGURE } from "../../workload/ranking.ts";
import type { WorkloadResult, WorkloadRow } from "../../workload/workload-result.ts";
import { libraryTitleOf } from "../sections/workload-section.ts";
import { p99Bars } from "./p99-bars.ts";
import { p99Plot } from "./p99-plot.ts";
import { waitChart } from "./wait-chart.ts";

/** The stylesheet shows one of the two layouts. */
const LAYOUTS = ["wide", "narrow"] as const;

/** Charts the p99 of Holdfast's rows. Undefined if there are none. */
export function p99Figure(result: WorkloadResult): Markup | undefined {
  const bars = p99Bars(result);
  if (bars.length === 0) return undefined;
  const hasDoubts = bars.some(({ state }) => state === "inconclusive" || state === "failed");
  const pairedNote = `With ${PAIRED_ROUNDS_MIN} or more rounds, backends are compared round by round on the same requests, by ${RANKED_FIGURE}, so a backend can be fastest even if the lines overlap.`;
  const notes = [
    "Shorter is better. The thin line on a bar spans the p99 of its rounds.",
    ...(bars.length > 1 ? [pairedNote] : []),
    ...(hasDoubts ? ["A dashed bar has no reliable p99."] : []),
  ];
  const charts = LAYOUTS.map((layout) => p99Plot(result, bars, layout));
  return html`<figure class="waits p99"><figcaption>p99 wait with Holdfast <small>${notes.join(" ")}</small></figcaption>${charts}</figure>`;
}

/** Charts the rows' waits by percentile. */
export function percentileFigure(
  caption: string,
  result: WorkloadResult,
  rows: readonly WorkloadRow[],
): Markup {
  const hasPeers = rows.some(({ isPeer }) => isPeer);
  const labelOf = hasPeers
    ? libraryTitleOf
    : ({ id }: WorkloadRow) => pageNaming(result).backend(id);
  const charts = LAYOUTS.map((layout) => waitChart(result, { rows, layout, labelOf }));
  const notes = [
    ...(hasPeers
      ? []
      : ["The grey area is the wait of an ideal lock, which the load itself causes."]),
    ...(rows.some(({ curveMs }) => curveMs.includes(null)) ? ["Beyond a ×, requests failed."] : []),
    ...(rows.some(({ inconclusive }) => inconclusive) ? ["A ? marks an inconclusive figure."] : []),
  ];
  return html`<figure class="waits"><figcaption>${caption} <small>${notes.join(" ")}</small></figcaption>${charts}</figure>`;
}
