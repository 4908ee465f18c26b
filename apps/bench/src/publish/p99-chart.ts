import type { Markup } from "@holdfast/command-line/markup";
import { axisX, rect, ruleX, text } from "@observablehq/plot";
import { libraryOf } from "../harness/library.ts";
import { plotMarkup } from "../report/html/plot-markup.ts";
import { libraryTitleOf } from "../report/sections/workload-section.ts";
import { waitText } from "../workload/conclusion.ts";
import type { WorkloadResult, WorkloadRow } from "../workload/workload-result.ts";
import { headlineRows, p99Text } from "./workload-blocks.ts";

/** In pixels. The chart is narrow enough for a phone. */
const SIZE = { width: 420, marginLeft: 132, marginRight: 104, marginTop: 54 };
const BAR_HEIGHT = 15;
const GROUP_GAP = 9;
/** The axis ends at this multiple of Holdfast's p99 or the ideal one, so that a slow library does not flatten the other bars. */
const AXIS_FACTOR = 2.5;
const LABEL = { fontSize: 12, fill: "var(--ink)" } as const;

/** Draws the p99 wait on one Redis server, with the default and the tuned settings of each library side by side. */
export function p99Chart(result: WorkloadResult): Markup {
  const rows = headlineRows(result);
  const idealMs = result.ideal?.p99Ms ?? 0;
  const axisMs = AXIS_FACTOR * Math.max(1, idealMs, rows.find(({ isPeer }) => !isPeer)?.p99Ms ?? 0);
  const nameOf = (row: WorkloadRow) =>
    row.isPeer ? libraryOf(row.id, row.group).name : libraryTitleOf(row);
  const names = [...new Set(rows.map(nameOf))];
  const bars = names
    .flatMap((name) => rows.filter((row) => nameOf(row) === name))
    .map((row, index) => {
      const { isTuned } = libraryOf(row.id);
      const top =
        SIZE.marginTop + (names.indexOf(nameOf(row)) + 1) * GROUP_GAP + index * BAR_HEIGHT;
      return {
        name: isTuned ? "" : nameOf(row),
        figure: `${p99Text(row)}${isTuned ? " tuned" : ""}`,
        colour: `var(--${row.isPeer ? "peer" : "own"})`,
        opacity: isTuned ? 0.55 : 1,
        endMs: Math.min(row.p99Ms ?? axisMs, axisMs),
        top,
        middle: top + BAR_HEIGHT / 2,
        bottom: top + BAR_HEIGHT - 1,
      };
    });
  const height = (bars.at(-1)?.bottom ?? 0) + 30;
  const figures = rows.map((row) => `${libraryTitleOf(row)} ${p99Text(row)}`);
  const ideal = `ideal lock ${waitText(idealMs)}`;
  const title = "p99 wait on one Redis server, lower is better";
  return plotMarkup(`${title}: ${[ideal, ...figures].join(", ")}.`, {
    ...SIZE,
    height,
    marginBottom: 22,
    x: { domain: [0, axisMs] },
    y: { type: "identity", axis: null },
    color: { type: "identity" },
    opacity: { type: "identity", axis: null },
    marks: [
      text([title], {
        ...LABEL,
        frameAnchor: "top-left",
        dx: 8 - SIZE.marginLeft,
        dy: -46,
        fontSize: 14,
        fontWeight: 700,
      }),
      axisX({
        anchor: "top",
        ticks: 3,
        tickFormat: (ms: number) => `${ms} ms`,
        label: null,
        fontSize: 11,
        fill: "var(--quiet)",
        stroke: "var(--quiet)",
      }),
      rect(bars, {
        x1: 0,
        x2: "endMs",
        y1: "top",
        y2: "bottom",
        fill: "colour",
        fillOpacity: "opacity",
      }),
      // A gap marks a bar that the axis cuts off.
      rect(
        bars.filter(({ endMs }) => endMs === axisMs),
        { x1: 0.9 * axisMs, x2: 0.93 * axisMs, y1: "top", y2: "bottom", fill: "var(--paper)" },
      ),
      ruleX([idealMs], { stroke: "var(--ink)", strokeDasharray: "3 2" }),
      text([idealMs], {
        ...LABEL,
        x: (ms) => ms,
        text: () => ideal,
        frameAnchor: "bottom",
        dy: 16,
      }),
      text(bars, { ...LABEL, x: 0, y: "middle", text: "name", textAnchor: "end", dx: -8 }),
      text(bars, { ...LABEL, x: "endMs", y: "middle", text: "figure", textAnchor: "start", dx: 5 }),
    ],
  });
}
