import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import type { LockClient } from "@holdfast/backends/bench/strategy";

/** The interval between reports. */
const PAUSE_MS = 300;
/** The maximum number of locks in a report. */
const REPORTED_LOCKS_MAX = 32;

/**
 * Wraps a client so that it periodically reports its held and awaited locks. The bookkeeping and the extra backend
 * requests add overhead.
 */
export function watchedClient(
  client: LockClient,
  strategy: string,
  report: (locks: readonly LockSight[]) => void,
): LockClient {
  const { using, inspect } = client;
  const uses = new Map<string, { readonly waiting: number; readonly holding: number }>();
  const count = (name: string, waiting: number, holding: number): void => {
    const use = uses.get(name) ?? { waiting: 0, holding: 0 };
    uses.set(name, { waiting: use.waiting + waiting, holding: use.holding + holding });
  };
  const statusOf = async (name: string): Promise<LockSight> => {
    // A failed inspection only omits the state, so that monitoring cannot fail the run.
    const state = await inspect?.(name).catch(() => undefined);
    return { strategy, name, waiting: 0, holding: 0, ...uses.get(name), ...(state && { state }) };
  };
  const scheduleReport = (): void => {
    setTimeout(async () => {
      for (const [name, use] of uses) if (use.waiting + use.holding === 0) uses.delete(name);
      const busiest = [...uses].toSorted(([, a], [, b]) => b.waiting - a.waiting);
      const names = busiest.slice(0, REPORTED_LOCKS_MAX).map(([name]) => name);
      report(await Promise.all(names.map(statusOf)));
      scheduleReport();
    }, PAUSE_MS).unref();
  };
  scheduleReport();
  return {
    ...client,
    async acquire(name, options) {
      count(name, 1, 0);
      try {
        const holding = await client.acquire(name, options);
        count(name, 0, 1);
        return holding;
      } finally {
        count(name, -1, 0);
      }
    },
    release(name, holding) {
      count(name, 0, -1);
      return client.release(name, holding);
    },
    ...(using && {
      async using(name, work, options) {
        let isHolding = false;
        count(name, 1, 0);
        const counted = (): Promise<void> => {
          isHolding = true;
          count(name, -1, 1);
          return work();
        };
        await using(name, counted, options).finally(() =>
          isHolding ? count(name, 0, -1) : count(name, -1, 0),
        );
      },
    }),
  };
}

/** Merges the reports of all processes into one row per lock, summing holders and waiters. */
export function mergeLockReports(statuses: readonly LockSight[]): readonly LockSight[] {
  const rows = new Map<string, LockSight>();
  for (const status of statuses) {
    const key = `${status.strategy} ${status.name}`;
    const row = rows.get(key);
    rows.set(key, {
      ...row,
      ...status,
      waiting: status.waiting + (row?.waiting ?? 0),
      holding: status.holding + (row?.holding ?? 0),
    });
  }
  return [...rows.values()]
    .toSorted((a, b) => b.waiting - a.waiting || a.name.localeCompare(b.name))
    .slice(0, REPORTED_LOCKS_MAX);
}
