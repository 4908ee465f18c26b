import { counted } from "@holdfast/command-line";
import { latencyText } from "../report/sections/latency-text.ts";
import { startText } from "../report/sections/start-text.ts";
import type { ScenarioResult } from "../scenarios/run/scenario-result.ts";
import { waitText } from "../workload/conclusion.ts";
import { pageNaming } from "../workload/naming.ts";
import type { WorkloadResult } from "../workload/workload-result.ts";
import { WORKLOAD_DEFAULTS } from "../workload/workload-settings.ts";
import { PUBLISHED_IDS, type StoredResult } from "./result-store.ts";

/** A result's title shows only the number of strategies, scenarios or backends if there are more than this. */
const NAMED_COUNT_MAX = 3;

type Facts = readonly (string | false | undefined)[];

/** Describes a result in one line, with the settings that distinguish it from other runs. */
export function titleOf({ id, report }: StoredResult): string {
  const { latency, commits, complete, isRunning } = report;
  // A slow disk keeps its own commit time, whatever was requested.
  const commitMs = commits?.times.find(({ isSet }) => isSet)?.measuredMs;
  const isEmpty =
    "kind" in report ? report.conclusion.kind === "nothing" : report.results.length === 0;
  const facts: Facts = [
    PUBLISHED_IDS.includes(id) && "Published example",
    startText(report),
    ...("kind" in report ? workloadFacts(report) : scenarioFacts(report)),
    latency && `${latencyText(report)} latency`,
    commitMs !== undefined && `${waitText(commitMs)} commit on PostgreSQL`,
  ];
  const state = [
    isEmpty && "nothing measured",
    !complete && (isRunning ? "running" : "incomplete"),
  ];
  return [
    facts.filter(Boolean).join(", "),
    ...state.filter(Boolean).map((text) => `(${text})`),
  ].join(" ");
}

function workloadFacts(result: WorkloadResult): Facts {
  const { processes, rate, holdMs, holdP99Ms, names, hot, hotPercent, p99Ms } = result.settings;
  const own = result.rows.filter(({ isPeer }) => !isPeer);
  const attempted = result.notMeasured.map(({ id }) => ({ id, isPeer: false, group: id }));
  const named = [own, result.rows, attempted].find(({ length }) => length > 0) ?? [];
  const spread = holdP99Ms === undefined ? "" : ` (p99: ${holdP99Ms} ms)`;
  const hasUsualSkew = hot === WORKLOAD_DEFAULTS.hot && hotPercent === WORKLOAD_DEFAULTS.hotPercent;
  return [
    `workload of ${rate} requests/s`,
    processes !== WORKLOAD_DEFAULTS.processes && counted(processes, "process", "processes"),
    `${holdMs} ms hold${spread}`,
    counted(names, "name"),
    !hasUsualSkew && (hot === 0 ? "none hot" : `${hotPercent}% on ${hot} hot`),
    p99Ms !== undefined && `${p99Ms} ms target`,
    `${counted(result.rounds, "round")} of ${result.seconds} s`,
    ...namedOrCounted(named.map(pageNaming(result).row), "backends"),
    own.length > 0 && own.length < result.rows.length && "other libraries",
  ];
}

/** A run without figures is named after what it tried to measure. */
function scenarioFacts({ results, notMeasured, cannot }: ScenarioResult): Facts {
  const keys = results.length > 0 ? results : [...notMeasured, ...cannot];
  if (keys.length === 0) return ["scenarios"];
  return [
    ...namedOrCounted([...new Set(keys.map(({ strategy }) => strategy))], "strategies"),
    ...namedOrCounted([...new Set(keys.map(({ scenario }) => scenario))], "scenarios"),
  ];
}

function namedOrCounted(names: readonly string[], plural: string): readonly string[] {
  return names.length > NAMED_COUNT_MAX ? [`${names.length} ${plural}`] : names;
}
