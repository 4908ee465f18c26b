import { html, type Markup } from "@holdfast/command-line/markup";
import type { WorkloadResult, WorkloadRow } from "../../workload/workload-result.ts";
import { machineLines } from "../sections/report-sections.ts";
import { libraryTitleOf, workloadSection } from "../sections/workload-section.ts";
import { markupOf, sectionOf } from "./section-markup.ts";
import { waitChart } from "./wait-chart.ts";

/** Renders a workload's result for embedding in a page. Its headings start at level 2. */
export function workloadBody(result: WorkloadResult): Markup {
  const { title, load, table, conclusion, notes } = workloadSection(result);
  const libraries = libraryFigures(result);
  return html`<div class="report workload"><section aria-labelledby="waits"><h2 id="waits">${title}</h2>
<div class="conclusion">${markupOf(conclusion)}</div>
${markupOf(load)}
${backendsFigure(result)}
${[...(table ? [table] : []), ...notes].map(markupOf)}</section>
${libraries.length === 0 ? undefined : html`<section aria-labelledby="libraries"><h2 id="libraries">Other libraries</h2>${libraries}</section>`}
${sectionOf({ title: "Machine and command", content: machineLines(result) })}</div>`;
}

/** Charts Holdfast's rows. Undefined if there are none. */
export function backendsFigure(result: WorkloadResult): Markup | undefined {
  const rows = result.rows.filter(({ isPeer }) => !isPeer);
  return rows.length === 0 ? undefined : figureOf("Holdfast on each backend", result, rows);
}

/** One chart of all rows would be unreadable, so other libraries appear beside Holdfast on the same servers. */
function libraryFigures(result: WorkloadResult): readonly Markup[] {
  const groups = new Set(result.rows.filter(({ isPeer }) => isPeer).map(({ group }) => group));
  return [...groups].map((group) =>
    figureOf(
      `Libraries on ${group}`,
      result,
      result.rows.filter((row) => row.group === group),
    ),
  );
}

/** The stylesheet shows one of the two layouts. */
function figureOf(caption: string, result: WorkloadResult, rows: readonly WorkloadRow[]): Markup {
  const hasPeers = rows.some(({ isPeer }) => isPeer);
  const labelOf = hasPeers ? libraryTitleOf : ({ id }: WorkloadRow) => id;
  const charts = (["wide", "narrow"] as const).map((layout) =>
    waitChart(result, { rows, layout, labelOf }),
  );
  const notes = [
    ...(hasPeers
      ? []
      : ["The grey area is the wait of an ideal lock, which the load itself causes."]),
    ...(rows.some(({ curveMs }) => curveMs.includes(null)) ? ["Beyond a ×, requests failed."] : []),
    ...(rows.some(({ inconclusive }) => inconclusive) ? ["A ? marks an inconclusive figure."] : []),
  ];
  return html`<figure class="waits"><figcaption>${caption} <small>${notes.join(" ")}</small></figcaption>${charts}</figure>`;
}
