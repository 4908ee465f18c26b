import { html, type Markup } from "@holdfast/command-line/markup";
import type { SideBySide } from "../sections/side-by-side.ts";
import {
  figureTable,
  lackNotes,
  SIDE_BY_SIDE_TITLE,
  serverNotes,
  traitNotes,
  traitTable,
  warmUpNotes,
} from "../sections/side-by-side-tables.ts";
import { backendChart } from "./backend-chart.ts";
import { tableOf } from "./section-markup.ts";

/** Renders the comparison of backends: a chart for each measure, and what else differs. */
export function backendSection(comparison: SideBySide): Markup {
  const { panels, labels } = comparison;
  const isDelayed = panels.some(({ readings }) => readings.some(({ delayed }) => delayed));
  const notes = (texts: readonly string[]) =>
    texts.map((text) => html`<p class="note">${text}</p>`);
  return html`<section aria-labelledby="backends"><h2 id="backends">${SIDE_BY_SIDE_TITLE}</h2>
<p>Holdfast on each backend, as medians on logarithmic axes. Lower times and higher rates are better.${isDelayed ? ` Hollow dots have ${labels.delayed} added to every round trip.` : undefined}</p>
<div class="cards panels">${panels.map(
    (panel) =>
      html`<figure><figcaption>${panel.title} <small>${panel.about}</small></figcaption>${backendChart(panel, labels)}</figure>`,
  )}</div>
${notes([...serverNotes(comparison), ...warmUpNotes(comparison)])}
<h3>What else differs</h3>
${tableOf(traitTable(comparison))}
${notes([...traitNotes(comparison), ...lackNotes(comparison)])}
<details><summary>The charts as a table</summary>${tableOf(figureTable(comparison))}</details></section>`;
}
