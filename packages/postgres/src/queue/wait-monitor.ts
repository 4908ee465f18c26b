import type { Answer } from "../driver/session.ts";
import type { LockSessions } from "../locks/lock-sessions.ts";
import { checkWaits, contendedHolders } from "../protocol/sql.ts";
import type { PostgresStatement } from "../protocol/statement.ts";
import type { Wait } from "./wait.ts";
import type { WaiterGroup } from "./waiter-group.ts";
import type { WaiterSession } from "./waiter-session.ts";

/** The waits that are in the server's queue, by their sessions. */
type Queued = ReadonlyMap<WaiterSession, WaiterGroup>;

/** A polled request is starved once checks have found its lock passed on this many times. */
const PASSED_COUNT_MAX = 10;
/** About 20 seconds of checks, in which ordinary work ends and frees a session. */
const CHECK_COUNT_MIN = 40;

/** Watches waits from a lock session, and interrupts them when necessary. */
export class WaitMonitor {
  readonly #sessions: LockSessions;
  /** The index builds that were waiting for older statements at the last check. */
  #builds: ReadonlySet<unknown> = new Set();
  /** What the checks have found for each polled request's lock. Clear it when a session becomes free. */
  holdersSeen: WeakMap<Wait, { holders?: unknown; passedCount: number; checkCount: number }> =
    new WeakMap();

  constructor(sessions: LockSessions) {
    this.#sessions = sessions;
  }

  /** Never rejects, because the next check retries. */
  async check(queued: Queued, mayPark: boolean): Promise<void> {
    const checks = [this.#checkStatements(queued)];
    if (mayPark) checks.push(...[...queued.values()].map((group) => this.#parkIfQuiet(group)));
    await Promise.allSettled(checks);
  }

  /** Finds the polled requests whose lock keeps passing straight to another waiter, so that no poll finds it free. */
  async starved(polled: readonly Wait[]): Promise<readonly Wait[]> {
    const { result } = await this.#query(contendedHolders(polled.map(({ lock }) => lock.key)));
    return polled.filter((wait) => {
      const seen = this.holdersSeen.get(wait) ?? { passedCount: 0, checkCount: 0 };
      this.holdersSeen.set(wait, seen);
      seen.checkCount += 1;
      const holders = result.rows.find(([key]) => key === wait.lock.key)?.[1];
      if (!holders || holders === seen.holders) return false;
      seen.holders = holders;
      seen.passedCount += 1;
      return seen.passedCount > PASSED_COUNT_MAX && seen.checkCount >= CHECK_COUNT_MIN;
    });
  }

  /**
   * A blocked statement cannot be distinguished from a dead connection, so each session learns whether the server still
   * runs its statement.
   *
   * `CREATE INDEX CONCURRENTLY` waits for all older statements, including lock waits. This restarts every
   * wait once for each newly blocked build. A restarted wait loses its position in the server's queue.
   */
  async #checkStatements(queued: Queued): Promise<void> {
    const before = this.#builds;
    const pids = [...queued.keys()].map(({ session }) => session.facts.pid);
    const { result, sentAtMs } = await this.#query(checkWaits(pids));
    const running = new Set(result.rows.map(([pid]) => Number(pid)));
    this.#builds = new Set(result.rows.flatMap(([, build]) => build ?? []));
    const hasNewBuild = [...this.#builds].some((build) => !before.has(build));
    for (const [waiter, { cancel }] of queued) {
      waiter.recordCheck(sentAtMs, running.has(waiter.session.facts.pid));
      if (hasNewBuild) cancel?.();
    }
  }

  async #parkIfQuiet(group: WaiterGroup): Promise<void> {
    await group.parking.sample(async (statement) => (await this.#query(statement)).result);
    if (group.parking.state === "due") group.cancel?.();
  }

  async #query(statement: PostgresStatement): Promise<Answer> {
    return await (await this.#sessions.control()).query(statement);
  }
}
