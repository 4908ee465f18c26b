import type { Share } from "../../provider/provider.ts";
import { isHolder, isWaiter, type LockRecord, limitOf } from "./lock-record.ts";

/**
 * Decides whether a request can be granted. It must be compatible with the holders and must not delay an earlier waiter,
 * except that exclusive requests are not ordered among themselves. A request without a `position` arrived last.
 */
export function admits(
  records: readonly LockRecord[],
  share: Share | undefined,
  position: bigint | undefined,
): boolean {
  const holders = records.filter(isHolder);
  const ahead = records.filter(
    (record) => isWaiter(record) && (position === undefined || record.token < position),
  );
  if (share === undefined) return holders.length === 0 && !ahead.some(isShared);
  if (!holders.every(isShared) || !ahead.every(isShared)) return false;
  const limit = Math.min(share.atMost, ...ahead.map(limitOf));
  return unitsOf(holders) + unitsOf(ahead) + share.units <= limit;
}

/** Sums the permits. A record that is being renewed is listed twice and counted once. */
function unitsOf(records: readonly LockRecord[]): number {
  // Holders are not identified by token: concurrent requests can have the same token until one of them commits.
  const unique = new Map(
    records.map((record) => [isWaiter(record) ? record.token : record.holder, record.units]),
  );
  return [...unique.values()].reduce((sum, units) => sum + units, 0);
}

export function isShared({ units }: LockRecord): boolean {
  return units > 0;
}
