/** An operation whose rank must be consistent with real-time order. */
export interface Ranked<Rank extends number | bigint = number | bigint> {
  readonly startNs: number;
  readonly endNs: number;
  readonly rank: Rank;
  /** Shared operations are not ordered among themselves. */
  readonly isShared?: boolean;
}

/**
 * Finds pairs in which the earlier item ended before the later item began, but has the higher rank. Each later item is
 * paired with the highest-ranked earlier item. Runs in O(n log n).
 */
export function inversions<Item extends Ranked>(
  items: readonly Item[],
): readonly (readonly [earlier: Item, later: Item])[] {
  const ends = [...items].sort((one, other) => one.endNs - other.endNs);
  const starts = [...items].sort((one, other) => one.startNs - other.startNs);
  const found: (readonly [Item, Item])[] = [];
  let largest: Item | undefined;
  let largestExclusive: Item | undefined;
  let next = 0;
  for (const later of starts) {
    for (let ended = ends[next]; ended !== undefined && ended.endNs < later.startNs;) {
      largest = larger(largest, ended);
      if (ended.isShared !== true) largestExclusive = larger(largestExclusive, ended);
      next += 1;
      ended = ends[next];
    }
    const earlier = later.isShared === true ? largestExclusive : largest;
    if (earlier !== undefined && earlier.rank > later.rank) found.push([earlier, later]);
  }
  return found;
}

function larger<Item extends Ranked>(one: Item | undefined, other: Item): Item {
  return one === undefined || other.rank > one.rank ? other : one;
}
