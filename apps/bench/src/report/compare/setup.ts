import type { Machine } from "../../harness/machine/machine.ts";
import { waitText } from "../../workload/conclusion.ts";
import { BY_ID, type Naming } from "../../workload/naming.ts";
import type { SavedResult } from "../json/read-result.ts";
import { isSameDelay } from "../sections/commit-text.ts";
import { latencyText } from "../sections/latency-text.ts";
import { startText } from "../sections/start-text.ts";

/** The machine properties that affect results. The load before a run is treated as noise. */
const TRAITS: readonly (keyof Machine)[] = [
  "cpu",
  "cores",
  "memoryGib",
  "os",
  "arch",
  "serverPinned",
];

/** Describes a setting that differs. A value that only one run recorded cannot affect the figures that both have. */
export function change(what: string, old: unknown, now: unknown): readonly string[] {
  return (old ?? now) === (now ?? old) ? [] : [`${what} ${old} → ${now}`];
}

/** Returns the lines of both runs, each after the name of its side. */
export function linesOfBoth<Result>(
  before: Result,
  after: Result,
  linesOf: (result: Result) => readonly string[],
): readonly string[] {
  return [
    ...linesOf(before).map((text) => `Before: ${text}`),
    ...linesOf(after).map((text) => `After: ${text}`),
  ];
}

export function measuredLine(result: SavedResult): string {
  return `measured ${startText(result)}.`;
}

/** Describes the differences in method, latency, commit times, machine and versions. */
export function setupChanges(
  before: SavedResult,
  after: SavedResult,
  naming: Naming = BY_ID,
): readonly string[] {
  const msText = (ms: number | undefined) => (ms === undefined ? "none" : `${ms} ms`);
  return [
    ...change("measuring method:", before.method ?? 1, after.method ?? 1).map(
      (text) => `${text}; figures can change without a change in the measured code`,
    ),
    ...latencyChanges(before, after),
    ...change("--commit:", msText(before.commits?.requestedMs), msText(after.commits?.requestedMs)),
    ...(before.commits?.times ?? []).flatMap(({ id, measuredMs: oldMs }) => {
      const nowMs = after.commits?.times.find((time) => time.id === id)?.measuredMs;
      if (oldMs === undefined || nowMs === undefined || isSameDelay(oldMs, nowMs)) return [];
      return `commit time of ${naming.backend(id)}: ${waitText(oldMs)} → ${waitText(nowMs)}`;
    }),
    ...TRAITS.flatMap((trait) =>
      change(`machine: ${trait}`, before.machine[trait], after.machine[trait]),
    ),
    ...Object.keys(before.versions).flatMap((name) =>
      change(name, before.versions[name], after.versions[name]),
    ),
  ];
}

function latencyChanges(before: SavedResult, after: SavedResult): readonly string[] {
  const [old, now] = [before.latency, after.latency];
  const isSame =
    old?.requestedMs === now?.requestedMs &&
    isSameDelay(old?.measuredMs ?? 0, now?.measuredMs ?? 0);
  return isSame ? [] : change("added latency:", latencyText(before), latencyText(after));
}
