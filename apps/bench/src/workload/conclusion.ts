import { counted } from "@holdfast/command-line";
import { formatNumber } from "../harness/figures/format-number.ts";
import { HOLDS_PER_SLICE_MIN, REQUEST_COUNT_MIN } from "./workload-effort.ts";
import type { Conclusion, WaitMs, WorkloadResult, WorkloadRow } from "./workload-result.ts";

type Figures = Pick<WorkloadResult, "settings" | "rows" | "ideal">;

const LIST = new Intl.ListFormat("en-GB");
/** One of two equal backends wins this many rounds in a row in 1 of 16 runs. */
const PAIRED_ROUNDS_MIN = 5;

/** Why a row is inconclusive, and what would help. */
export const DOUBTS: Readonly<Record<NonNullable<WorkloadRow["inconclusive"]>, string>> = {
  "few-requests": `a p99 needs at least ${REQUEST_COUNT_MIN} requests; raise --seconds or --rounds`,
  "short-slices": `a slice must last at least ${HOLDS_PER_SLICE_MIN} holds for queues to form; raise --seconds`,
  "client-lag":
    "the clients' own lag is more than half of the p99; lower --rate, or use a machine with more idle cores",
  "growing-queue":
    "the waits were still growing when the rounds ended, so a lasting load may miss the target; raise --seconds",
};

/** States in one sentence what the rows support. */
export function conclusionOf(figures: Figures): Conclusion {
  const { rows, settings } = figures;
  const unsafe = rows.filter(({ overlaps }) => overlaps > 0);
  if (unsafe.length > 0) {
    const count = unsafe.reduce((sum, { overlaps }) => sum + overlaps, 0);
    const text = `Two requests held the same lock at once on ${idsOf(unsafe)} (${counted(count, "overlap")}), so mutual exclusion failed.`;
    return { kind: "overlaps", text, exitCode: 1 };
  }
  if (rows.every(({ requests, failures }) => failures === requests)) {
    return {
      kind: "nothing",
      text: `Nothing was measured, because ${emptyText(rows)}.`,
      exitCode: 1,
    };
  }
  const doubt = rows[0]?.inconclusive;
  if (doubt !== undefined && rows.every(({ inconclusive }) => inconclusive)) {
    const text = `The run is inconclusive: ${DOUBTS[doubt]}.`;
    return { kind: "inconclusive", text, exitCode: settings.p99Ms === undefined ? 0 : 1 };
  }
  const { text, ...rest } =
    settings.p99Ms === undefined ? fastestOf(rows) : verdictOf(figures, settings.p99Ms);
  const doubtful = rows.filter(({ inconclusive }) => inconclusive);
  const caveat = doubtful.length === 0 ? "" : `; the run is inconclusive for ${idsOf(doubtful)}`;
  return { ...rest, text: `${text}${caveat}.` };
}

/** Formats a wait in at most seven characters. */
export function waitText(waitMs: WaitMs): string {
  if (waitMs === null) return "failed";
  if (waitMs >= 999.5) return `${formatNumber(waitMs / 1000, "ratio")} s`;
  return `${formatNumber(Number(waitMs.toPrecision(3)), "ratio")} ms`;
}

export function idsOf(rows: readonly { readonly id: string }[]): string {
  return LIST.format(rows.map(({ id }) => id));
}

function emptyText([row]: readonly WorkloadRow[]): string {
  if (row === undefined) return "no backend completed a round";
  return row.requests > 0 ? "every request failed" : "no request arrived; raise --seconds";
}

function verdictOf({ rows, ideal }: Figures, targetMs: number): Conclusion {
  const target = `the p99 target of ${targetMs} ms`;
  const meeting = ranked(rows).filter(({ meetsTarget }) => meetsTarget);
  if (meeting.length > 0) {
    const text = `${idsOf(meeting)} ${meeting.length === 1 ? "meets" : "meet"} ${target}`;
    return { kind: "met", text, exitCode: 0 };
  }
  if (rows.some(({ p99Ms }) => p99Ms !== null && p99Ms <= targetMs)) {
    return { kind: "inconclusive", text: `No backend is shown to meet ${target}`, exitCode: 1 };
  }
  const idealText = `an ideal lock (${waitText(ideal?.p99Ms ?? null)})`;
  const text = ideal?.meetsTarget
    ? `No backend meets ${target}, although ${idealText} would`
    : `No backend meets ${target}, and neither would ${idealText}, so only a shorter hold or more names can help`;
  return { kind: "missed", text, exitCode: 1 };
}

function fastestOf(rows: readonly WorkloadRow[]): Conclusion {
  // The same client lag is a larger part of a lower p99, so the fastest row is the first to be inconclusive.
  const [leader] = byP99(rows);
  if (leader?.inconclusive) {
    const text = `${leader.id} leads with a p99 wait of ${waitText(leader.p99Ms)}`;
    return { kind: "inconclusive", text, exitCode: 0 };
  }
  const [best, ...others] = ranked(rows);
  if (best === undefined) {
    const text = "No backend has a p99 wait, because more than 1% of the requests failed";
    return { kind: "inconclusive", text, exitCode: 0 };
  }
  const p99 = `a p99 wait of ${waitText(best.p99Ms)}`;
  if (others.length > 0 && best.roundP99Ms.length === 1) {
    const text = `${best.id} leads with ${p99}, but one round cannot rank backends; raise --rounds`;
    return { kind: "inconclusive", text, exitCode: 0 };
  }
  const level = others.filter((row) => isLevel(row, best));
  const last = level.at(-1);
  const isAlone = rows.every((row) => row === best || row.inconclusive);
  const text =
    last === undefined
      ? `${best.id} ${isAlone ? "has" : "is fastest, with"} ${p99}`
      : `${idsOf([best, ...level])} are level, with ${p99} to ${waitText(last.p99Ms)}, because their rounds show no clear difference`;
  return { kind: "fastest", text, exitCode: 0 };
}

/** A round's p99 depends more on its arrivals than on the backend, so enough rounds are compared in pairs. */
function isLevel(row: WorkloadRow, best: WorkloadRow): boolean {
  const [rowMs, bestMs] = [roundsOf(row), roundsOf(best)];
  if (rowMs.length < PAIRED_ROUNDS_MIN) return Math.min(...rowMs) <= Math.max(...bestMs);
  return rowMs.some((ms, round) => ms <= (bestMs[round] ?? 0));
}

function roundsOf({ roundP99Ms }: WorkloadRow): readonly number[] {
  return roundP99Ms.map((ms) => ms ?? Number.POSITIVE_INFINITY);
}

/** The conclusive rows that have a p99, fastest first. */
function ranked(rows: readonly WorkloadRow[]): readonly WorkloadRow[] {
  return byP99(rows).filter(({ inconclusive }) => inconclusive === undefined);
}

function byP99(rows: readonly WorkloadRow[]): readonly WorkloadRow[] {
  return rows.filter(({ p99Ms }) => p99Ms !== null).sort((a, b) => (a.p99Ms ?? 0) - (b.p99Ms ?? 0));
}
