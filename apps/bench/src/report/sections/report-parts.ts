import { counted } from "@holdfast/command-line";
import { formatNumber } from "../../harness/figures/format-number.ts";
import type { Gap } from "../../harness/figures/outcome.ts";
import { scenarios } from "../../scenarios/all.ts";
import type { Report } from "../../scenarios/run/scenario-result.ts";
import type { WorkloadResult } from "../../workload/workload-result.ts";
import { byReason } from "./by-reason.ts";
import { comparisonPart } from "./comparison-part.ts";
import { figureParts } from "./figure-parts.ts";
import { isTooShort } from "./findings.ts";
import type { Part, StyledText } from "./part.ts";
import { repeatCommand } from "./repeat-command.ts";
import { targetPart } from "./target-part.ts";

/** All tables of a report. */
export function tableParts(report: Report, sparklines = false): readonly Part[] {
  const { gates = [] } = report;
  return [
    ...figureParts(scenarios, report, sparklines),
    ...(gates.length === 0 ? [] : [targetPart(gates)]),
  ];
}

/** The parts that follow the tables: missing measurements, the comparison and the environment. */
export function noteParts(report: Report): readonly Part[] {
  const { notMeasured, comparison } = report;
  return [
    ...gapParts(notMeasured),
    ...(comparison === undefined ? [] : [comparisonPart(comparison)]),
    {
      title: "Machine and command",
      content: [...givenLines(report), ...latencyLines(report), ...machineLines(report)],
    },
  ];
}

/** Lists the requested measurements that have no result, grouped by reason. */
export function gapParts(gaps: readonly Gap[]): readonly Part[] {
  if (gaps.length === 0) return [];
  const content = byReason(gaps).map(([why, same]): StyledText => {
    const strategies = [...new Set(same.map(({ strategy }) => strategy))].join(", ");
    const scenarioIds = [...new Set(same.map(({ scenario }) => scenario))].join(", ");
    return { text: `${strategies} (${scenarioIds}): ${why}`, tone: "doubt" };
  });
  return [{ title: "Not measured", content }];
}

/** Returns warnings about the reliability of the results. */
export function warningsOf(report: Report): readonly string[] {
  const { notForGating, watched, complete, results, machine, flags } = report;
  const moreRounds = flags?.includes("--overview") ? "--overview --rounds 3" : "--rounds 3";
  const rounds = results.flatMap(({ metrics }) => Object.values(metrics).map((one) => one.rounds));
  return [
    ...(results.length === 0 ? ["Nothing was measured."] : []),
    ...faultWarnings(report),
    ...(notForGating ? ["Quick run: small differences are not significant."] : []),
    ...(Math.max(...rounds) === 1
      ? [`A single round cannot estimate noise. Use ${moreRounds} or more.`]
      : []),
    ...(results.some(({ metrics }) => isTooShort(metrics))
      ? [
          "A slice marked as too short had fewer than two acquisitions per caller, so it cannot show fairness or starvation. Raise --seconds to measure them.",
        ]
      : []),
    ...(machine.loadBefore > machine.cores
      ? [
          `The machine was busy in the minute before the run (load ${machine.loadBefore}). Results are reliable only if that work had ended.`,
        ]
      : []),
    ...(watched ? ["Live lock monitoring was enabled, and all figures include its overhead."] : []),
    ...(complete ? [] : ["Interrupted: only finished rounds are shown."]),
    ...(report.refused ?? []).map((reason) => `Not publishable. ${reason}`),
  ];
}

function faultWarnings({ results, notMeasured }: Report): readonly string[] {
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
  ];
}

/** States the latency that a run really added, if any. */
export function latencyLines({ latency }: Report): readonly string[] {
  if (latency === undefined) return [];
  const { requestedMs, measuredMs } = latency;
  return [
    `In results marked “${requestedMs} ms latency”, a relay added a measured ${formatNumber(measuredMs, "ms")} to each round trip.`,
  ];
}

function givenLines({ givenServers }: Report): readonly (StyledText | string)[] {
  if (givenServers === undefined) return [];
  const { urls, keysRemoved, failures } = givenServers;
  return [
    `Measured on ${urls.join(", ")}; removed ${counted(keysRemoved, "key")} that the run created.`,
    ...failures.map(
      (failure): StyledText => ({ text: `Keys were left behind on ${failure}`, tone: "misses" }),
    ),
  ];
}

/** The hardware, the software and the command of a run. */
export function machineLines(report: Report | WorkloadResult): readonly string[] {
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
    `To repeat: ${repeatCommand(report)}`,
  ];
}
