import type { Markup } from "@holdfast/command-line/markup";
import { areaY, axisX, axisY, dot, gridX, gridY, line, ruleY, text } from "@observablehq/plot";
import type { Waits, WorkloadResult } from "../../workload/workload-result.ts";
import { plotMarkup } from "./plot-markup.ts";
import type { WaitLine } from "./wait-lines.ts";

export const IDEAL_FILL = { fill: "var(--quiet)", fillOpacity: 0.2 } as const;
const GRID = { stroke: "var(--line)", strokeOpacity: 0.7 };
const AXIS = { tickSize: 0, fontSize: 11, fill: "var(--quiet)", labelArrow: "none" } as const;
const PERCENTILE_TICKS = [50, 90, 99, 99.9];
/** 0.1, 0.2, 0.5, 1, 2, 5 and so on, beyond the longest possible wait. */
const ROUND_TIMES_MS = Array.from({ length: 10 }, (_, power) =>
  [1, 2, 5].map((digit) => (digit * 10 ** power) / 10),
).flat();
/** The smallest distance between two ticks, as a share of the axis. */
const TICK_GAP_MIN = 0.085;
const HEADROOM = 1.15;

/** Draws the wait by percentile, with the ideal lock as an area and the target as a rule. */
export function waitPlot(
  { percentiles, ideal, settings: { p99Ms: targetMs } }: WorkloadResult,
  lines: readonly WaitLine[],
  size: Readonly<Record<"width" | "height", number>>,
): Markup {
  const pointsOf = ({ curveMs }: Waits) =>
    percentiles.flatMap((percentile, at) => {
      const waitMs = curveMs[at];
      return typeof waitMs === "number" ? [[ninesOf(percentile), waitMs] as const] : [];
    });
  const rows = lines.map(({ row }) => row);
  const { constant, ticks, topMs } = waitAxis(ideal ? [...rows, ideal] : rows, targetMs);
  const target = targetMs === undefined ? [] : [[ninesOf(99), targetMs]];
  const xTicks = PERCENTILE_TICKS.map(ninesOf);
  return plotMarkup("Wait by percentile", {
    ...size,
    className: "plot",
    marginLeft: 52,
    marginRight: 18,
    marginTop: 28,
    marginBottom: 36,
    x: { domain: [0, xTicks.at(-1)] },
    y: { type: "symlog", constant, domain: [0, topMs] },
    marks: [
      gridX(xTicks, GRID),
      gridY(ticks, GRID),
      axisX(xTicks, {
        ...AXIS,
        text: PERCENTILE_TICKS.map((percentile) => `p${percentile}`),
        label: "percentile of requests",
        labelAnchor: "center",
      }),
      axisY(ticks, {
        ...AXIS,
        tickFormat: timeText,
        label: "wait (compressed scale), lower is better",
      }),
      ideal && areaY(pointsOf(ideal), { x: "0", y: "1", ...IDEAL_FILL }),
      // The first line is drawn on top.
      ...lines.toReversed().map(({ row, ...style }) => [
        line(pointsOf(row), style),
        dot(row.curveMs.includes(null) ? pointsOf(row).slice(-1) : [], {
          symbol: "times",
          r: 5,
          stroke: style.stroke,
        }),
      ]),
      ruleY(target, { y: "1", stroke: "var(--bad)", strokeDasharray: "3 3" }),
      dot(target, { symbol: "diamond2", r: 5, fill: "var(--bad)", stroke: "var(--paper)" }),
      text(target, {
        y: "1",
        text: () => "target",
        frameAnchor: "left",
        dx: 4,
        dy: -8,
        fontSize: 11,
        fill: "var(--bad)",
        stroke: "var(--paper)",
      }),
    ],
  });
}

/** Spaces p90, p99 and p99.9 evenly, because locks differ most in the tail. */
function ninesOf(percentile: number): number {
  return Math.log10(100 / (100 - percentile));
}

/** The axis is linear up to about `constant`, so that it includes 0, and logarithmic above, so that one slow row does not flatten the others. */
function waitAxis(rows: readonly Waits[], targetMs = 0) {
  const longestMs = Math.max(1, targetMs, ...rows.flatMap(({ curveMs }) => curveMs.map(Number)));
  const constant = Math.max(1, Math.min(...rows.map(({ p99Ms }) => p99Ms ?? longestMs)) / 2);
  const topMs = longestMs * HEADROOM;
  const shareOf = (ms: number): number => Math.log1p(ms / constant) / Math.log1p(topMs / constant);
  const ticks = [0];
  for (const ms of ROUND_TIMES_MS) {
    const gap = shareOf(ms) - shareOf(ticks.at(-1) ?? 0);
    if (ms <= topMs && gap >= TICK_GAP_MIN) ticks.push(ms);
  }
  return { constant, ticks, topMs };
}

/** Formats a tick of a time axis. */
export function timeText(ms: number): string {
  if (ms === 0) return "0";
  return ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toLocaleString("en-US")} s`;
}
