import { counted } from "@holdfast/command-line";
import type { Gap } from "../../harness/figures/outcome.ts";
import type { Machine } from "../../harness/machine/machine.ts";
import { scenarios } from "../../scenarios/all.ts";
import type { ScenarioResult } from "../../scenarios/run/scenario-result.ts";
import type { WorkloadResult } from "../../workload/workload-result.ts";
import { commitLines, commitWarnings } from "./commit-text.ts";
import { comparisonSection } from "./comparison-section.ts";
import { backendIdOf } from "./family.ts";
import { figureSections } from "./figure-sections.ts";
import { isTooShort } from "./findings.ts";
import { givenServerLines, leftoverWarnings, unusedServerWarnings } from "./given-servers.ts";
import { latencyLines, latencyWarnings } from "./latency-text.ts";
import { repeatCommand } from "./repeat-command.ts";
import type { Section, StyledText } from "./section.ts";
import { targetSection } from "./target-section.ts";

/** All tables of a report. */
export function tableSections(report: ScenarioResult, sparklines = false): readonly Section[] {
  const { gates = [] } = report;
  return [
    ...figureSections(scenarios, report, sparklines),
    ...(gates.length === 0 ? [] : [targetSection(gates)]),
  ];
}

/** The sections that follow the tables: missing measurements, the comparison and the environment. */
export function noteSections(report: ScenarioResult): readonly Section[] {
  const { notMeasured, comparison } = report;
  return [
    ...gapSections(notMeasured),
    ...(comparison === undefined ? [] : [comparisonSection(comparison)]),
    {
      title: "Machine and command",
      content: [
        ...givenServerLines(report),
        ...latencyLines(report),
        ...commitLines(report),
        ...machineLines(report),
        `To repeat: ${repeatCommand(report)}`,
      ],
    },
  ];
}

/** Lists the requested measurements that have no result, grouped by reason. */
export function gapSections(gaps: readonly Gap[]): readonly Section[] {
  if (gaps.length === 0) return [];
  const reasons = Map.groupBy(gaps, ({ why }) => why);
  const content = Array.from(reasons, ([why, same]): StyledText => {
    const strategies = [...new Set(same.map(({ strategy }) => strategy))].join(", ");
    const scenarioIds = [...new Set(same.map(({ scenario }) => scenario))].join(", ");
    return { text: `${strategies} (${scenarioIds}): ${why}`, tone: "doubt" };
  });
  return [{ title: "Not measured", content }];
}

/** Returns warnings about the reliability of the results. */
export function warningsOf(report: ScenarioResult): readonly string[] {
  const { notForGating, watched, complete, results, machine, flags } = report;
  const moreRounds = flags?.includes("--overview") ? "--overview --rounds 3" : "--rounds 3";
  const rounds = results.flatMap(({ metrics }) => Object.values(metrics).map((one) => one.rounds));
  return [
    ...(results.length === 0 ? ["Nothing was measured."] : []),
    ...figureWarnings(report),
    ...leftoverWarnings(report),
    ...unusedServerWarnings(report),
    ...(notForGating ? ["Quick run: small differences are not significant."] : []),
    ...(Math.max(...rounds) === 1
      ? [`A single round cannot estimate noise.${complete ? ` Use ${moreRounds} or more.` : ""}`]
      : []),
    ...(results.some(({ metrics }) => isTooShort(metrics))
      ? [
          "A slice marked as too short had fewer than two acquisitions per caller, so it cannot show fairness or starvation. Raise --seconds to measure them.",
        ]
      : []),
    ...busyWarnings(machine),
    ...(watched ? ["Live lock monitoring was enabled, and all figures include its overhead."] : []),
    ...(complete
      ? []
      : [`${report.isRunning ? "Still running" : "Interrupted"}: only finished rounds are shown.`]),
    ...(report.refused ?? []).map((reason) => `Not publishable. ${reason}`),
  ];
}

export function busyWarnings({ loadBefore, cores }: Machine): readonly string[] {
  if (loadBefore <= cores) return [];
  return [
    `The machine was busy in the minute before the run (load ${loadBefore}). Results are reliable only if that work had ended.`,
  ];
}

/** The warnings that also apply to a comparison of the figures. */
export function figureWarnings(report: ScenarioResult): readonly string[] {
  const { results, notMeasured } = report;
  const backendIds = results.map(({ strategy }) => backendIdOf(strategy));
  const overlapped = new Set(
    results
      .filter(({ metrics }) => (metrics["overlaps"]?.max ?? 0) > 0)
      .map(({ strategy, scenario }) => `${strategy} (${scenario})`),
  );
  const failedCount = notMeasured.filter(({ kind }) => kind === "failed").length;
  return [
    ...(overlapped.size > 0
      ? [`Mutual exclusion failed: holders overlapped in ${[...overlapped].join(", ")}.`]
      : []),
    ...(failedCount > 0
      ? [`${counted(failedCount, "measurement")} failed; see “Not measured”.`]
      : []),
    ...latencyWarnings(report),
    ...commitWarnings(report, backendIds),
  ];
}

/** The hardware, the software and the command of a run. */
export function machineLines(report: ScenarioResult | WorkloadResult): readonly string[] {
  const { machine, versions } = report;
  const { pinnedCore, serverPinned } = machine;
  const who = serverPinned === true ? "Clients and servers" : "Clients";
  // The workload is never pinned.
  const caveat = "kind" in report ? "" : " (no taskset): expect more noise";
  const pinning =
    pinnedCore === null ? `Not pinned to a core${caveat}` : `${who} pinned to core ${pinnedCore}`;
  const software = Object.entries(versions).map(([name, version]) => `${name} ${version}`);
  return [
    `${machine.cpu}, ${counted(machine.cores, "core")}, ${machine.memoryGib} GiB, ${machine.os}`,
    software.join(" · "),
    `${pinning} · load before the run ${machine.loadBefore}`,
  ];
}
