import { type Content, html, type Markup } from "@holdfast/command-line/markup";
import { pageNaming } from "../../workload/naming.ts";
import type { WorkloadResult } from "../../workload/workload-result.ts";
import { repeatCommand } from "../sections/repeat-command.ts";
import { machineLines } from "../sections/report-sections.ts";
import { rowWarnings, workloadSection, workloadTable } from "../sections/workload-section.ts";
import { foldOf, markupOf } from "./section-markup.ts";
import { p99Figure, percentileFigure } from "./workload-figures.ts";

/** Renders a workload's result for embedding in a page: the answer, and then the folded details. Its heading has level 2. */
export function workloadBody(result: WorkloadResult, downloads?: Markup): Markup {
  const own = result.rows.filter(({ isPeer }) => !isPeer);
  // Without Holdfast's rows, the other libraries are the answer.
  const shown = own.length > 0 ? own : result.rows;
  const { title, load, table, conclusion, caveats, notes } = workloadSection(
    result,
    pageNaming(result),
    shown,
  );
  return html`<div class="report workload"><section aria-labelledby="waits"><h2 id="waits">${title}</h2>
<div class="conclusion">${[conclusion, ...caveats].map(markupOf)}</div>
${markupOf(load)}
${p99Figure(result)}
${downloads}
${[...(table ? [table] : []), ...notes].map(markupOf)}
<p>To repeat: <code>${repeatCommand(result)}</code></p>
${own.length === 0 ? undefined : fold("Wait by percentile", percentileFigure("Holdfast on each backend", result, own))}
${librariesFold(result)}
${foldOf({ title: "Machine and versions", content: machineLines(result) })}</section></div>`;
}

/** One chart of all rows would be unreadable, so other libraries appear beside Holdfast on the same servers. */
function librariesFold(result: WorkloadResult): Markup | undefined {
  const peers = result.rows.filter(({ isPeer }) => isPeer);
  if (peers.length === 0) return undefined;
  const naming = pageNaming(result);
  const figures = [...new Set(peers.map(({ group }) => group))].map((group) =>
    percentileFigure(
      `Libraries on ${naming.backend(group)}`,
      result,
      result.rows.filter((row) => row.group === group),
    ),
  );
  if (peers.length === result.rows.length) return fold("Wait by percentile", figures);
  return fold("Other libraries", [
    markupOf(workloadTable(result, naming)),
    rowWarnings({ ...result, rows: peers }, naming).map((text) =>
      markupOf({ text, tone: "doubt" }),
    ),
    figures,
  ]);
}

function fold(title: string, content: Content): Markup {
  return html`<details><summary>${title}</summary>${content}</details>`;
}
