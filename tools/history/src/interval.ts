/** A half-open interval, which includes `startNs` and excludes `endNs`. */
export interface Interval {
  readonly startNs: number;
  readonly endNs: number;
}

/** Returns the parts of an interval that are outside `covered`, which must be disjoint and sorted. */
export function gaps(
  { startNs, endNs }: Interval,
  covered: readonly Interval[],
): readonly Interval[] {
  const left: Interval[] = [];
  let fromNs = startNs;
  for (const cover of covered) {
    if (cover.startNs >= endNs) break;
    if (cover.startNs > fromNs) left.push({ startNs: fromNs, endNs: cover.startNs });
    fromNs = Math.max(fromNs, cover.endNs);
  }
  if (fromNs < endNs) left.push({ startNs: fromNs, endNs });
  return left;
}

/** Returns the union of the intervals, disjoint and sorted. */
export function merged(intervals: readonly Interval[]): readonly Interval[] {
  const union: Interval[] = [];
  for (const next of [...intervals].sort((one, other) => one.startNs - other.startNs)) {
    const last = union.at(-1);
    if (last === undefined || last.endNs < next.startNs) union.push(next);
    else if (last.endNs < next.endNs) union[union.length - 1] = { ...last, endNs: next.endNs };
  }
  return union;
}
