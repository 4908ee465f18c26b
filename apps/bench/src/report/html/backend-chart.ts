import type { Markup } from "@holdfast/command-line/markup";
import { axisX, dot, gridX, ruleY, text } from "@observablehq/plot";
import { figureText } from "../sections/figure-text.ts";
import { metricOf } from "../sections/metric-of.ts";
import { type Panel, type Reading, type SideBySide, seriesOf } from "../sections/side-by-side.ts";
import { plotMarkup } from "./plot-markup.ts";

/** The units are pixels on a narrow screen. */
export const CHART_WIDTH = 380;
const LABEL_WIDTH = 128;
const VALUE_WIDTH = 64;
const HEAD_HEIGHT = 26;
const ROW_HEIGHT = 19;
const TICK_COUNT_MAX = 3;
const FONT_SIZE = 11.5;
/** The series differ in shape as well as in colour. */
const DOTS = {
  loopback: { fill: "var(--own)", r: 3.5 },
  delayed: { stroke: "var(--delayed)", strokeWidth: 1.5, r: 4 },
};
const COLOURS = { loopback: "var(--own)", delayed: "var(--delayed)" };

export function chartHeight({ readings }: Panel): number {
  return HEAD_HEIGHT + readings.length * ROW_HEIGHT;
}

/** Draws one measure of all backends on a logarithmic axis, with the figures beside it. */
export function backendChart(panel: Panel, labels: SideBySide["labels"]): Markup {
  const { title, about, metric, readings } = panel;
  const series = seriesOf(panel);
  const y = ({ backend }: Reading): string => backend.title;
  // Zero has no place on a logarithmic axis, and appears only as a figure.
  const valueIn = (reading: Reading, one: keyof typeof DOTS): number | undefined =>
    reading[one]?.metrics[metric]?.median || undefined;
  const powers = powersAround(
    readings.flatMap((reading) => series.flatMap((one) => valueIn(reading, one) ?? [])),
  );
  // The last power has no label, which would collide with the column headings.
  const labelled = powers.slice(0, -1);
  const ticks = labelled.filter((_, at) => at % Math.ceil(labelled.length / TICK_COUNT_MAX) === 0);
  const figures = readings.map(
    (reading) =>
      `${y(reading)} ${series.map((one) => figureText(reading[one], metric)).join(", ")}`,
  );
  const name = `${title}: ${about} (${series.map((one) => labels[one]).join(", ")}). ${figures.join("; ")}.`;
  return plotMarkup(name, {
    width: CHART_WIDTH,
    height: chartHeight(panel),
    marginLeft: LABEL_WIDTH,
    marginRight: VALUE_WIDTH * series.length + 6,
    marginTop: HEAD_HEIGHT,
    marginBottom: 0,
    x: { type: "log", domain: [powers[0], powers.at(-1)], inset: 5 },
    y: { axis: null, type: "point", domain: readings.map(y), padding: 0.5 },
    marks: [
      gridX(powers, { stroke: "var(--line)", strokeOpacity: 1 }),
      axisX(ticks, {
        anchor: "top",
        tickSize: 0,
        tickFormat: (value: number) => tickText(panel, value),
        label: null,
        fill: "var(--quiet)",
      }),
      ruleY(readings, { y, stroke: "var(--line)", strokeDasharray: "1 3" }),
      text(readings, {
        y,
        text: y,
        frameAnchor: "left",
        dx: -LABEL_WIDTH,
        fontSize: FONT_SIZE,
        fill: "var(--ink)",
      }),
      ...series.flatMap((one, column) => {
        const style = { dx: VALUE_WIDTH * (column + 1) + 5, fill: COLOURS[one] };
        return [
          dot(readings, { x: (reading: Reading) => valueIn(reading, one), y, ...DOTS[one] }),
          text(readings, {
            y,
            text: (reading: Reading) => figureText(reading[one], metric),
            frameAnchor: "right",
            fontSize: FONT_SIZE,
            ...style,
          }),
          text([`${one === "loopback" ? "●" : "○"} ${labels[one].replace(" latency", "")}`], {
            frameAnchor: "top-right",
            dy: -14,
            ...style,
          }),
        ];
      }),
    ],
  });
}

/** The powers of ten that enclose the values. There are at least two. */
function powersAround(values: readonly number[]): readonly number[] {
  const exponents = values.length === 0 ? [0] : values.map(Math.log10);
  const low = Math.floor(Math.min(...exponents));
  const high = Math.max(low + 1, Math.ceil(Math.max(...exponents)));
  return Array.from({ length: high - low + 1 }, (_, index) => 10 ** (low + index));
}

function tickText({ namedVariant, metric }: Panel, value: number): string {
  const kind = metricOf(namedVariant.scenario.id, metric)?.kind;
  if (kind === "per-second") return value.toLocaleString("en-US", { notation: "compact" });
  const us = kind === "ms" ? value * 1_000 : value;
  const [divisor, unit] = us < 1_000 ? [1, "µs"] : [1_000, "ms"];
  return `${(us / divisor).toLocaleString("en-US")} ${unit}`;
}
