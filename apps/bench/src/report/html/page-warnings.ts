import { spreadText } from "../../harness/figures/format-number.ts";
import type { Control } from "../../harness/figures/outcome.ts";
import { flatTitle, variantLabel } from "../../scenarios/plans/labels.ts";
import { NOISY, type ScenarioResult } from "../../scenarios/run/scenario-result.ts";
import { withMeasuredLatency } from "../sections/latency-text.ts";
import { metricOf } from "../sections/metric-of.ts";
import { warningsOf } from "../sections/report-sections.ts";
import { topics } from "../sections/topics.ts";

/** The warnings above a page of scenarios. A noisy run can be published, so its warning names the rough figures instead. */
export function pageWarnings(report: ScenarioResult): readonly string[] {
  const { refused = [], noise, notMeasured, results } = report;
  const otherFlaws = refused.filter((reason) => !reason.includes(NOISY));
  const missing = [...new Set(notMeasured.map(({ strategy }) => strategy))].filter(
    (id) => !results.some(({ strategy }) => strategy === id),
  );
  return [
    ...warningsOf({ ...report, refused: otherFlaws }),
    ...(otherFlaws.length < refused.length
      ? noise.flatMap((control) =>
          noiseWarnings({ ...control, variant: withMeasuredLatency(control.variant, report) }),
        )
      : []),
    ...(missing.length > 0 ? [`No figures for ${missing.join(", ")}; see “Not measured”.`] : []),
  ];
}

function noiseWarnings({
  scenario,
  variant,
  strategy,
  ratios,
  tooNoisy,
}: Control): readonly string[] {
  const title = topics.find((topic) => topic.scenario === scenario)?.title ?? scenario;
  return Object.entries(ratios)
    .filter(([id]) => tooNoisy.includes(id))
    .map(
      ([id, ratio]) =>
        `The figures for “${title}” (${variantLabel(variant, [strategy])}) are rough, because two measurements of ${strategy} disagreed. ` +
        `Their ratio of ${flatTitle(metricOf(scenario, id)?.title ?? id)} should be 1 in every round, but was ${spreadText(ratio, "ratio")}.`,
    );
}
