import { medianText, rangeText, spreadText } from "../../harness/figures/format-number.ts";
import type { Control, Result, ResultKey } from "../../harness/figures/outcome.ts";
import type { Metric, Scenario } from "../../harness/scenario.ts";
import { asRunBy, flatTitle, variantLabel } from "../../scenarios/plans/labels.ts";
import type { ScenarioResult } from "../../scenarios/run/scenario-result.ts";
import { withCommitNote } from "./commit-text.ts";
import { backendIdOf, familyOf } from "./family.ts";
import { withMeasuredLatency } from "./latency-text.ts";
import type { Section, StyledText, Table } from "./section.ts";
import { sparkline } from "./sparkline.ts";

type Found = Pick<ScenarioResult, "results" | "noise" | "cannot" | "commits" | "latency">;

const SPARKLINE_ROUNDS_MIN = 3;

/**
 * Returns a section with the metrics, ratios and noise of each measured variant. With `sparklines`, rows with enough
 * rounds end in a sparkline.
 */
export function figureSections(
  scenarios: readonly Scenario[],
  found: Found,
  sparklines = false,
): readonly Section[] {
  return scenarios.flatMap(({ id, about, appliesTo, metrics, variants, usesServer }) => {
    const commits = usesServer ? found.commits : undefined;
    const measured = found.results.filter(({ scenario }) => scenario === id);
    // An older result may contain variants that no longer exist.
    const titles = [...variants.map(({ title }) => title), ...measured.map((row) => row.variant)];
    return [...new Set(titles)].flatMap((variant): readonly Section[] => {
      const isHere = (key: ResultKey) => key.scenario === id && key.variant === variant;
      const results = measured.filter(isHere);
      const cannot = found.cannot.filter(isHere);
      const measuredIds = results.map(({ strategy }) => strategy);
      const label = variantLabel(withMeasuredLatency(variant, found), measuredIds);
      const title = `${id} · ${label}`;
      const ids = cannot.flatMap(({ strategy, metrics: some }) => (some ? [] : [strategy]));
      const unable =
        ids.length === 0
          ? []
          : [
              `Not applicable: ${ids.join(", ")}${appliesTo ? `. The scenario needs ${appliesTo}.` : ""}`,
            ];
      if (results.length === 0)
        return ids.length === 0 ? [] : [{ title, scenario: id, content: unable }];
      const content = [
        metricTable(title, metrics, { results, cannot, sparklines, commits }),
        ...ratioTable(title, metrics, results),
        ...measuredIds.flatMap((one) => {
          const own = variantLabel(withMeasuredLatency(variant, found), [one]);
          return own === label ? [] : `${one} ran ${own}.`;
        }),
        ...unable,
        ...found.noise.filter(isHere).map((control) => noiseOf(metrics, control)),
      ];
      return [{ title, scenario: id, about: asRunBy(measuredIds, about), content }];
    });
  });
}

/** Tabulates the medians across rounds. Metrics without any value are omitted. */
function metricTable(
  name: string,
  metrics: readonly Metric[],
  {
    results,
    cannot,
    sparklines,
    commits,
  }: Pick<Found, "results" | "cannot"> & {
    readonly sparklines: boolean;
    readonly commits: Found["commits"];
  },
): Table {
  const isUnable = (id: string, strategy: string): boolean =>
    cannot.some((row) => row.strategy === strategy && row.metrics?.includes(id));
  const shown = metrics.filter(({ id }) =>
    results.some((row) => row.metrics[id] !== undefined || isUnable(id, row.strategy)),
  );
  const drawn = shown.find(({ id }) =>
    results.some(({ values }) => (values[id]?.length ?? 0) >= SPARKLINE_ROUNDS_MIN),
  );
  const last = sparklines && drawn !== undefined ? [drawn] : [];
  const cellOf = (metric: Metric, row: Result): StyledText | string => {
    const spread = row.metrics[metric.id];
    if (spread === undefined) return isUnable(metric.id, row.strategy) ? "no" : "–";
    return { text: medianText(metric, row.metrics), more: rangeText(spread, metric.kind) };
  };
  return {
    name,
    head: [
      "strategy",
      ...shown.map(({ title }) => title),
      ...last.map(({ title }) => `${flatTitle(title)}\nby round`),
    ],
    rows: results.map((row) => [
      nameOf(row.strategy, withCommitNote(row.strategy, { commits }, backendIdOf(row.strategy))),
      ...shown.map((metric) => cellOf(metric, row)),
      ...last.map(({ id }) => sparkline(row.values[id] ?? [])),
    ]),
  };
}

function ratioTable(
  name: string,
  metrics: readonly Metric[],
  results: readonly Result[],
): readonly Table[] {
  const rows = results.flatMap(({ strategy, ratios }) =>
    Object.entries(ratios).map(([other, by]) => ({ strategy, other, by })),
  );
  const compared = metrics.filter(({ id }) => rows.some(({ by }) => by[id]));
  if (compared.length === 0) return [];
  const isRanged = compared.some(({ id }) => rows.some(({ by }) => (by[id]?.rounds ?? 0) > 1));
  return [
    {
      name: `${name}, ratios`,
      head: [
        isRanged ? "ratio, median (range)" : "ratio",
        ...compared.map(({ title }) => flatTitle(title)),
      ],
      rows: rows.map(({ strategy, other, by }) => [
        nameOf(strategy, `${strategy} ÷ ${other}`),
        ...compared.map(({ id }) => (by[id] === undefined ? "–" : spreadText(by[id], "ratio"))),
      ]),
    },
  ];
}

function nameOf(strategy: string, text: string): StyledText {
  return { text, tone: familyOf(strategy) };
}

/** Describes the control's ratios, which show the measurement noise. */
function noiseOf(metrics: readonly Metric[], { strategy, ratios, tooNoisy }: Control): StyledText {
  const figures = metrics.flatMap(({ id, title }) =>
    ratios[id] === undefined ? [] : [`${flatTitle(title)} ${spreadText(ratios[id], "ratio")}`],
  );
  const text = `noise: ratio between two measurements of ${strategy}: ${figures.join(" · ")}`;
  if (tooNoisy.length === 0) return { text, tone: "quiet" };
  const noisy = metrics.filter(({ id }) => tooNoisy.includes(id));
  const titles = noisy.map(({ title }) => flatTitle(title)).join(", ");
  return { text: `${text}; varies widely: ${titles}`, tone: "doubt" };
}
