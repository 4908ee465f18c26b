import { type CheckOptions, conditionsOf, type HistoryEvent, holdsOf } from "@holdfast/history";

/**
 * Returns the milliseconds from the kill of each exclusive holder to the next grant of its lock. Intervals that overlap
 * a fault are omitted.
 */
export function crashHandOffsMs(
  history: readonly HistoryEvent[],
  { settleMs }: CheckOptions,
): readonly number[] {
  const { crashNs, faults } = conditionsOf(history, settleMs);
  const holds = holdsOf(history);
  return holds.flatMap(({ name, process, requested, granted, share, finalNs }) => {
    const diedNs = crashNs.get(process);
    if (granted === undefined || requested === undefined || finalNs !== diedNs) return [];
    // A shared lock can be granted again before the killed holder's lease expires.
    if (share !== undefined) return [];
    const next = holds
      .filter((other) => other.name === name && (other.granted?.atNs ?? 0) > diedNs)
      .sort((one, other) => (one.granted?.atNs ?? 0) - (other.granted?.atNs ?? 0))[0];
    const grantNs = next?.granted?.atNs;
    if (grantNs === undefined) return [];
    const isBroken = faults.some(({ startNs, endNs }) => startNs <= grantNs && diedNs <= endNs);
    return isBroken ? [] : [(grantNs - diedNs) / 1e6];
  });
}
