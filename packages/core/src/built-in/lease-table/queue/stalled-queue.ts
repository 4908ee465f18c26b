/*
 * A row's stamp never decreases. After the server's clock has moved back, the row's time stands still until the clock
 * catches up, so a dead waiter does not expire and blocks a free lock. Clients then remove such waiters.
 */
import type { Clock } from "../../../time/clock.ts";
import type { Batcher } from "../batching/batcher.ts";
import type { Reading } from "../rows/views.ts";
import { type Ledger, type Operation, WAITER_LIFE_US } from "../rules.ts";

/** How long the first waiter may leave a free lock untaken while the server's clock is behind. */
const TURN_MS = 500;

/** Returns the first waiter if the lock is free for it. A live waiter takes the lock at its next poll. */
export function dueWaiter(ledger: Ledger): Ledger["state"]["waiters"][number] | undefined {
  const [first] = ledger.waiters.values();
  return first !== undefined && ledger.admits(first) ? first : undefined;
}

/** True if waiters expire late. Only a read can show this, because a write may report the stamp as the time. */
export function isClockBehind({ clockLagUs }: Reading): boolean {
  return clockLagUs > WAITER_LIFE_US;
}

/** Returns a function that takes consecutive readings, and reports when the first waiter has missed its turn. */
export function stallDetector(clock: Clock): (reading: Reading) => boolean {
  let dueId: string | undefined;
  let dueSinceMs = 0;
  return (reading) => {
    const id = isClockBehind(reading) ? dueWaiter(reading.ledger)?.id : undefined;
    if (id !== dueId) dueSinceMs = clock.monotonicMs();
    dueId = id;
    return id !== undefined && clock.monotonicMs() - dueSinceMs >= TURN_MS;
  };
}

/** Removes the waiters whose turn has come, up to the waiter `untilId`. A live waiter joins the queue again. */
export async function removeDueWaiters(
  batcher: Batcher,
  name: string,
  { ledger, untilId }: { readonly ledger: Ledger; readonly untilId?: string },
): Promise<void> {
  let current = ledger;
  for (let left = ledger.waiters.size; left > 0; left -= 1) {
    const waiter = dueWaiter(current);
    if (waiter === undefined || waiter.id === untilId) return;
    // A release would end the lease if the waiter has acquired the lock meanwhile. An acquire for no time cannot: it
    // grants a lease that has already expired, or leaves an existing lease as long as it is.
    const { id, limit, units } = waiter;
    const operation: Operation = { op: "acquire", id, limit, units, us: 0, wait: false };
    current = (await batcher.write(name, operation)).ledger;
  }
}
