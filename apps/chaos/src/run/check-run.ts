import {
  type CheckOptions,
  checkAll,
  conditionsOf,
  type HistoryEvent,
  handOffsOf,
  holdsOf,
  undecided,
  withoutSets,
} from "@holdfast/history";
import { crashHandOffsMs } from "./crash-hand-offs.ts";
import type { Problem } from "./problem.ts";
import type { Counts, Quantiles } from "./run-result.ts";
import { spuriousLosses } from "./spurious-losses.ts";

interface Verdict {
  readonly problems: readonly Problem[];
  readonly undecided: readonly string[];
  readonly calmSeconds: number;
  readonly handOffMs: Quantiles | undefined;
  readonly crashHandOffMs: Quantiles | undefined;
  readonly counts: Omit<Counts, "processes">;
}

const NS_PER_MS = 1e6;
const NS_PER_SECOND = 1e9;

/** Runs all history checkers and the spurious-loss check, and computes the statistics of the run. */
export function checkRun(history: readonly HistoryEvent[], options: CheckOptions): Verdict {
  const problems = checkAll(history, options).map(
    ({ checker, name, message, events }): Problem => ({ rule: checker, name, message, events }),
  );
  const singles = withoutSets(history);
  const handOffs = handOffsOf(singles, options).filter(({ after }) => after === "release");
  return {
    problems: [...problems, ...spuriousLosses(history, options)],
    undecided: undecided(history, options),
    calmSeconds: calmNsOf(history, options) / NS_PER_SECOND,
    handOffMs: quantilesOf(handOffs.map(({ durationNs }) => durationNs / NS_PER_MS)),
    crashHandOffMs: quantilesOf(crashHandOffsMs(singles, options)),
    counts: countsOf(history),
  };
}

/** Returns the time between the first and last acquire during which no fault was active or settling. */
function calmNsOf(history: readonly HistoryEvent[], { settleMs }: CheckOptions): number {
  const acquires = history.filter(({ operation }) => operation === "acquire");
  const [startNs = 0, endNs = 0] = [acquires[0]?.atNs, acquires.at(-1)?.atNs];
  const { faults } = conditionsOf(history, settleMs);
  const broken = faults.map((fault) =>
    Math.max(0, Math.min(endNs, fault.endNs) - Math.max(startNs, fault.startNs)),
  );
  return endNs - startNs - broken.reduce((sum, ns) => sum + ns, 0);
}

function countsOf(history: readonly HistoryEvent[]): Omit<Counts, "processes"> {
  const count = (operation: HistoryEvent["operation"], phase: HistoryEvent["phase"]): number =>
    history.filter((event) => event.operation === operation && event.phase === phase).length;
  const granted = holdsOf(history).filter((hold) => hold.granted);
  return {
    events: history.length,
    cycles: count("acquire", "ok"),
    shared: granted.filter(({ share }) => share).length,
    inSets: granted.filter(({ requested }) => (requested?.setSize ?? 0) > 1).length,
    owned: granted.filter(({ requested }) => requested?.detail?.startsWith("owned")).length,
    refused: count("acquire", "fail"),
    unknown: count("acquire", "unknown"),
    renewals: count("renew", "ok"),
    losses: count("lost", "ok"),
  };
}

function quantilesOf(values: readonly number[]): Quantiles | undefined {
  if (values.length === 0) return undefined;
  const sorted = values.toSorted((one, other) => one - other);
  const at = (share: number): number =>
    sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? 0;
  return { count: sorted.length, p50: at(0.5), p99: at(0.99), max: at(1) };
}
