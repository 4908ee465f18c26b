import { CHANGE_RULE, changeBetween } from "../../harness/figures/difference.ts";
import { formatNumber } from "../../harness/figures/format-number.ts";
import { spreadOf } from "../../harness/figures/spread.ts";
import { doubtsOf, waitText } from "../../workload/conclusion.ts";
import { BY_ID, type Naming } from "../../workload/naming.ts";
import type { WaitMs, WorkloadResult, WorkloadRow } from "../../workload/workload-result.ts";
import { change, linesOfBoth, measuredLine, setupChanges } from "../compare/setup.ts";
import type { Section, StyledText, Table } from "./section.ts";
import { caveatsOf, loadText } from "./workload-section.ts";

/** One figure of a row. Null stands for a failed request, which ranks above every wait. */
interface Figure {
  readonly text: string;
  readonly value: WaitMs;
  /** Undefined if an earlier version did not save them. */
  readonly rounds: readonly WaitMs[] | undefined;
  readonly isInconclusive: boolean;
}

const FIGURES: Readonly<Record<string, (row: WorkloadRow) => Figure>> = {
  median: ({ p50Ms, roundP50Ms, roundFailures, inconclusive }) => ({
    text: waitText(p50Ms),
    value: p50Ms,
    // A round without requests has no median.
    rounds: roundP50Ms?.filter((waitMs, round) => waitMs !== null || roundFailures?.[round]),
    isInconclusive: inconclusive === "client-failure",
  }),
  p99: ({ p99Ms, roundP99Ms, inconclusive }) => ({
    text: waitText(p99Ms),
    value: p99Ms,
    rounds: roundP99Ms,
    isInconclusive: inconclusive !== undefined,
  }),
  failed: ({ failures, requests, roundFailures, roundP99Ms, inconclusive }) => ({
    text: failures === 0 ? "0" : `${failures} of ${requests}`,
    value: failures / requests,
    // Earlier versions saved only the total.
    rounds:
      failures === 0
        ? roundP99Ms.map(() => 0)
        : roundFailures?.map((count) => (count * roundFailures.length) / requests),
    // The requests of a process that failed are not counted.
    isInconclusive: inconclusive === "client-failure",
  }),
};

/** Shows each backend's waits and failures in two runs side by side, and what else differs between the runs. */
export function workloadComparison(
  before: WorkloadResult,
  after: WorkloadResult,
  naming: Naming = BY_ID,
): Section {
  const labels = new Map([...after.rows, ...before.rows].map((row) => [row.id, row]));
  const pairs = Array.from(labels, ([id, label]) => ({
    name: naming.row(label),
    old: before.rows.find((row) => row.id === id),
    now: after.rows.find((row) => row.id === id),
  }));
  const table: Table = {
    name: "Waits and failures in both runs",
    head: ["backend", "before", "after", "change"],
    rows: pairs.flatMap(({ name, old, now }) => [
      [name],
      ...Object.entries(FIGURES).map(([title, read]) =>
        cellsOf(title, ...[old, now].map((row) => (row?.requests ? read(row) : undefined))),
      ),
    ]),
  };
  const [oldLoad, newLoad] = [loadText(before.settings), loadText(after.settings)];
  const loads = [
    "The loads differ, so a change need not come from the backend.",
    `Load before: ${oldLoad}`,
    `Load after: ${newLoad}`,
  ];
  const differences = [
    // The description of one of the benchmark's own backends can be reworded between versions.
    ...pairs.flatMap(({ name, old, now }) =>
      before.cleanup || after.cleanup ? change(`${name}:`, old?.about, now?.about) : [],
    ),
    ...change("seconds per slice:", before.seconds, after.seconds),
    ...change("rounds:", before.rounds, after.rounds),
    ...change("a wait fails after:", waitText(before.waitMsMax), waitText(after.waitMsMax)),
    ...setupChanges(before, after, naming),
  ];
  const doubt = (text: string): StyledText => ({ text, tone: "doubt" });
  return {
    title: "Workloads compared",
    content: [
      ...linesOfBoth(before, after, (result) => [measuredLine(result)]),
      ...(oldLoad === newLoad ? [newLoad] : loads.map(doubt)),
      ...differences.map((text) => doubt(`Differs: ${text}`)),
      pairs.length === 0 ? doubt("Neither run has figures.") : table,
      { text: `${CHANGE_RULE} Neither does an inconclusive figure (?).`, tone: "quiet" },
      ...linesOfBoth(before, after, (result) => warningsOf(result, naming)).map(doubt),
    ],
  };
}

function cellsOf(title: string, old?: Figure, now?: Figure): Table["rows"][number] {
  const verdict = old && now ? verdictOf(old, now, title === "failed") : "–";
  const texts = [old, now].map((one) => `${one?.isInconclusive ? "? " : ""}${one?.text ?? "–"}`);
  return [title, ...texts, verdict];
}

function verdictOf(old: Figure, now: Figure, isFault: boolean): StyledText | string {
  const [before, after] = [old, now].map(({ rounds, isInconclusive }) =>
    rounds?.length && !isInconclusive
      ? spreadOf(rounds.map((value) => value ?? Number.MAX_VALUE))
      : undefined,
  );
  const verdict = before && after ? changeBetween(before, after, isFault) : "unknown";
  if (verdict === "unknown") return { text: verdict, tone: "doubt" };
  if (verdict === "noise") return old.value === 0 && now.value === 0 ? "none" : "within the noise";
  const factor =
    old.value && now.value ? ` (${formatNumber(now.value / old.value, "ratio")} ×)` : "";
  return { text: `${verdict}${factor}`, tone: verdict === "higher" ? "misses" : "holds" };
}

function warningsOf(result: WorkloadResult, naming: Naming): readonly string[] {
  const doubts = new Set(result.rows.flatMap(({ inconclusive }) => inconclusive ?? []));
  return [
    ...(result.conclusion.kind === "overlaps" ? [result.conclusion.text] : []),
    ...Array.from(doubts, (kind) => `Inconclusive (?): ${doubtsOf(result)[kind]}.`),
    ...caveatsOf(result, naming),
  ];
}
