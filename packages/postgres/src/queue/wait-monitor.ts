import type { LockSessions } from "../locks/lock-sessions.ts";
import { INDEX_BUILDS } from "../protocol/sql.ts";
import type { PostgresResult, PostgresStatement } from "../protocol/statement.ts";
import type { WaiterGroup } from "./waiter-group.ts";

/** Watches the waits that are in the server's queue from a lock session, and interrupts them when necessary. */
export class WaitMonitor {
  readonly #sessions: LockSessions;
  /** The index builds that were waiting for older statements at the last check. */
  #builds: ReadonlySet<string> = new Set();

  constructor(sessions: LockSessions) {
    this.#sessions = sessions;
  }

  /** Never rejects, because the next check retries. */
  async check(queued: readonly WaiterGroup[], mayPark: boolean): Promise<void> {
    const checks = [this.#yieldToIndexBuilds(queued)];
    if (mayPark) checks.push(...queued.map((group) => this.#parkIfQuiet(group)));
    await Promise.allSettled(checks);
  }

  /**
   * `CREATE INDEX CONCURRENTLY` waits for all older statements, including lock waits. This restarts every
   * wait once for each newly blocked build. A restarted wait loses its position in the server's queue.
   */
  async #yieldToIndexBuilds(queued: readonly WaiterGroup[]): Promise<void> {
    const before = this.#builds;
    const { rows } = await this.#query(INDEX_BUILDS);
    this.#builds = new Set(rows.map(([build]) => String(build)));
    if ([...this.#builds].some((build) => !before.has(build))) {
      for (const { cancel } of queued) cancel?.();
    }
  }

  async #parkIfQuiet(group: WaiterGroup): Promise<void> {
    await group.parking.sample((statement) => this.#query(statement));
    if (group.parking.state === "due") group.cancel?.();
  }

  async #query(statement: PostgresStatement): Promise<PostgresResult> {
    const control = await this.#sessions.control();
    return (await control.query(statement)).result;
  }
}
