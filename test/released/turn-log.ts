import type { Turn } from "./participant.ts";

/** A turn and its holder. */
export interface TurnOf<Who extends string> extends Turn {
  readonly who: Who;
}

const NS_PER_MS = 1e6;

/** Merges the turns of all holders, ordered by start time. */
export function inOrder<Who extends string>(
  turns: Readonly<Record<Who, readonly Turn[]>>,
): readonly TurnOf<Who>[] {
  const all = (Object.entries(turns) as [Who, readonly Turn[]][]).flatMap(([who, own]) =>
    own.map((turn) => ({ who, ...turn })),
  );
  return all.sort((a, b) => Number(a.enteredNs - b.enteredNs));
}

/** Reports turns that overlap the previous turn or do not have a larger fencing token. */
export function violations<Who extends string>(log: readonly TurnOf<Who>[]): readonly string[] {
  return pairsOf(log).flatMap(([before, after]) => {
    const description = `${after.who} (${after.fencingToken}) after ${before.who} (${before.fencingToken})`;
    return [
      ...(after.enteredNs < before.leftNs ? [`two holders: ${description}`] : []),
      ...(after.fencingToken <= before.fencingToken
        ? [`token did not increase: ${description}`]
        : []),
    ];
  });
}

/** The time in milliseconds between each release by `from` and an immediately following grant to `to`. */
export function handOversMs<Who extends string>(
  log: readonly TurnOf<Who>[],
  [from, to]: readonly [Who, Who],
): readonly number[] {
  return pairsOf(log)
    .filter(([before, after]) => before.who === from && after.who === to)
    .map(([before, after]) => Number(after.enteredNs - before.leftNs) / NS_PER_MS);
}

/** The largest number of turns that overlapped at any instant. */
export function peakOverlap(log: readonly Turn[]): number {
  let inside: Turn[] = [];
  let peak = 0;
  for (const turn of log) {
    inside = [...inside.filter(({ leftNs }) => leftNs > turn.enteredNs), turn];
    peak = Math.max(peak, inside.length);
  }
  return peak;
}

function pairsOf<Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] {
  return items.slice(1).map((item, index) => [items[index] as Item, item]);
}
