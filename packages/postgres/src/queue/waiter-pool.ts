import { LockError, type Timer } from "@holdfast/core";
import {
  closedError,
  type Grant,
  type ReleaseOutcome,
  startPatientTimer,
  type TimeLimit,
} from "@holdfast/core/provider";
import type { ConnectionBudget } from "../driver/connection-budget.ts";
import type { Session, StatementFault } from "../driver/session.ts";
import { tokenOf } from "../locks/grant.ts";
import type { HeldLock } from "../locks/held-lock.ts";
import type { LockSessions } from "../locks/lock-sessions.ts";
import type { LockTable } from "../locks/lock-table.ts";
import type { PostgresSettings } from "../postgres-options.ts";
import { notOpened } from "../protocol/classify-error.ts";
import { INDEX_BUILDS } from "../protocol/sql.ts";
import { Backlog } from "./backlog.ts";
import { Gates } from "./gates.ts";
import { tryOn, waitFault } from "./poll.ts";
import { Wait } from "./wait.ts";
import { WaiterGroup } from "./waiter-group.ts";
import { type Turn, WaiterSession } from "./waiter-session.ts";

interface PoolHost {
  readonly settings: PostgresSettings;
  readonly table: LockTable;
  readonly sessions: LockSessions;
  readonly budget: ConnectionBudget;
  readonly answers: TimeLimit;
  opened(session: Session, validMs: () => number): void;
  startRelease(lock: HeldLock): void;
}

/** A blocked statement holds back vacuum, so a long wait is split into slices of this length. */
const SLICE_MS = 60_000;
/** The slice length while other local requests are waiting for a session. */
const SLICE_SHARED_MS = 2_000;
/** The polling interval for requests that have no session. */
const POLL_INTERVAL_MS = 100;
/** The maximum number of requests polled per interval, in addition to those that hold a gate. */
const TRY_COUNT_MAX = 64;
/** The interval between checks for unresponsive sessions, idle sessions and blocked index builds. */
const CHECK_INTERVAL_MS = 500;
/** An idle session stays open for this long, or for `KEEP_WARM_SHARE` of its idle timeout if that is shorter. */
const KEEP_WARM_MS = 30_000;
const KEEP_WARM_SHARE = 1 / 3;

/**
 * A bounded pool of sessions that block on locks. Requests without a session wait in a FIFO backlog. A lock
 * stays on the session that waited for it, so holders can occupy the whole pool. The backlog is therefore
 * also polled on the non-blocking lock sessions.
 */
export class WaiterPool {
  readonly #host: PoolHost;
  readonly #idle: WaiterSession[] = [];
  readonly #busy = new Map<WaiterSession, WaiterGroup>();
  readonly #backlog = new Backlog();
  readonly #gates: Gates;
  /** The index builds that were waiting for older statements at the last check. */
  #builds: ReadonlySet<string> = new Set();
  #openingCount = 0;
  #isClosed = false;
  #checkTimer: Timer | undefined;
  #pollTimer: Timer | undefined;

  constructor(host: PoolHost) {
    this.#host = host;
    this.#gates = new Gates(host.sessions);
  }

  /** True while a request is waiting, or a session of this pool holds a lock. */
  get isBusy(): boolean {
    return this.#busy.size > 0 || this.#backlog.size > 0;
  }

  /** Waits until the lock is granted, the signal aborts or the session fails. */
  wait(lock: HeldLock, classMs: number, signal: AbortSignal): Promise<Grant> {
    const wait = new Wait(lock, classMs, signal);
    wait.promise.catch(() => this.#left(wait));
    const openGate = (): void => this.#gates.open(wait);
    wait.promise.then(openGate, openGate);
    this.#backlog.add(wait);
    if (this.#joins(wait)) return wait.promise;
    this.#serve();
    // No session is available, but the lock may be free.
    if (this.#backlog.has(wait) && !this.#backlog.isBehind(lock, wait)) void this.#try(wait);
    return wait.promise;
  }

  /** Whether a new request must queue behind requests in the backlog. */
  isBehind(lock: HeldLock): boolean {
    return this.#backlog.isBehind(lock);
  }

  /** Permits may be free, so this tries the first request in the backlog without waiting for the next poll. */
  vacated({ key, permits }: HeldLock): void {
    const next = permits === undefined ? undefined : this.#backlog.firstOf(key);
    if (next !== undefined && !next.isTried && !this.#isClosed) void this.#try(next);
  }

  close(): void {
    this.#isClosed = true;
    this.#checkTimer?.cancel();
    this.#pollTimer?.cancel();
    const waits = [...this.#backlog, ...[...this.#busy.values()].flatMap((group) => group.waits)];
    for (const wait of waits) {
      this.#backlog.delete(wait);
      wait.failed(closedError("postgres", { lockName: wait.lock.name }));
    }
  }

  /** Assigns idle sessions to the backlog in order, and opens another session if the budget allows. */
  #serve(): void {
    if (this.#isClosed) return;
    for (const wait of this.#backlog) {
      if (wait.isTried) continue;
      const waiter = this.#takeIdle();
      if (waiter === undefined) break;
      const group = new WaiterGroup(wait, () => waiter.cancel());
      wait.cancel = () => this.#leave(group, wait);
      this.#backlog.delete(wait);
      this.#busy.set(waiter, group);
      if (group.isOpen) for (const other of this.#backlog) this.#addToGroup(group, other);
      void this.#run(waiter, group);
    }
    if (this.#backlog.size === 0) return;
    if (this.#mayOpen()) void this.#open();
    else this.#schedulePoll();
  }

  /** Adds a reader to a group that is already waiting for the same lock. Returns false if there is no such group. */
  #joins(wait: Wait): boolean {
    if (wait.lock.way === "alone") return false;
    return [...this.#busy.values()].some((group) => this.#addToGroup(group, wait));
  }

  #addToGroup(group: WaiterGroup, wait: Wait): boolean {
    if (!group.take(wait)) return false;
    wait.cancel = () => this.#leave(group, wait);
    this.#backlog.delete(wait);
    return true;
  }

  /** Removes a request from its group. The statement is cancelled only when the last request leaves. */
  #leave(group: WaiterGroup, wait: Wait): void {
    if (group.drop(wait)) this.#host.table.end(wait.lock, "absent");
    else group.cancel?.();
  }

  #takeIdle(): WaiterSession | undefined {
    for (let waiter = this.#idle.pop(); waiter !== undefined; waiter = this.#idle.pop()) {
      if (!waiter.session.isEnded) return waiter;
    }
    return undefined;
  }

  /** Reserves one connection for a lock session, which is needed to cancel waits. */
  #mayOpen(): boolean {
    const { budget, sessions } = this.#host;
    const reserved = sessions.isOpen ? 0 : 1;
    return this.#openingCount < this.#backlog.size && budget.left > reserved;
  }

  async #open(): Promise<void> {
    const { budget, settings, sessions, opened } = this.#host;
    const { clock, commandTimeoutMs } = settings;
    const [first] = this.#backlog;
    if (first === undefined) return;
    this.#openingCount += 1;
    try {
      // Setting the idle timeout on connect lets the server end the session if this process stalls.
      const session = await budget.open(first.classMs);
      const freed = (waiter: WaiterSession): void => this.#freed(waiter);
      const own = { clock, sessions, commandTimeoutMs, freed };
      const waiter = new WaiterSession(session, first.classMs, own);
      opened(session, () => waiter.validMs);
      session.onEnd(() => this.#freed(waiter));
      if (this.#isClosed) return await session.close();
      this.#idle.push(waiter);
      this.#checkTimer ??= this.#scheduleCheck();
    } catch (error) {
      this.#notOpened(error);
    } finally {
      this.#openingCount -= 1;
      this.#serve();
    }
  }

  /** Fails one request with the connection error. Otherwise requests would wait forever for an unreachable server. */
  #notOpened(error: unknown): void {
    const backlog = [...this.#backlog];
    const first = backlog.find(({ isTried }) => !isTried) ?? backlog[0];
    if (first === undefined) return;
    first.connectError = notOpened(error, first.lock.name);
    if (!first.isTried) this.#failInBacklog(first, first.connectError);
  }

  #failInBacklog(wait: Wait, connectError: LockError): void {
    this.#backlog.delete(wait);
    this.#host.table.end(wait.lock, "absent");
    wait.failed(connectError);
  }

  async #run(waiter: WaiterSession, group: WaiterGroup): Promise<void> {
    const turn = await this.#turns(waiter, group).catch(
      (error: unknown) => error as StatementFault,
    );
    group.cancel = undefined;
    for (const wait of group.waits) wait.cancel = undefined;
    if ("status" in turn && turn.status === "granted") return this.#granted(waiter, group, turn);
    for (const wait of group.waits) {
      if (turn instanceof Error) this.#failed(wait, turn);
      else if (wait.isOver) this.#host.table.end(wait.lock, leftOn(waiter.session));
      else this.#backlog.add(wait);
    }
    this.#freed(waiter);
  }

  /** Waits slice by slice until the lock is granted, the group gives up, or the backlog needs the session. */
  async #turns(waiter: WaiterSession, group: WaiterGroup): Promise<Turn> {
    const { lock: wanted, classMs } = group;
    const isOver = (): boolean => group.isOver;
    const needsFullTtl = (): boolean => group.waits.some(({ lock }) => !lock.renewable);
    const closeGate = (): Promise<void> =>
      this.#host.answers.within(this.#gates.close(group.waits), () => undefined);
    // Readers that queue behind a short slice would be granted as soon as it ends.
    if (this.#backlog.size > 0) await closeGate();
    for (;;) {
      const sliceMs = this.#backlog.size > 0 ? SLICE_SHARED_MS : SLICE_MS;
      const hasGate = this.#gates.isOwner(wanted);
      const turn = await waiter.turn({ wanted, classMs, sliceMs, hasGate, isOver, needsFullTtl });
      if (turn.status === "granted") return turn;
      // Close the gate before queueing again, or readers would overtake at the end of every slice.
      if (!turn.isNext) await closeGate();
      // A session at the head of a semaphore's queue continues, to keep its position.
      if (!turn.isNext && (group.isOver || this.#backlog.size > 0)) return turn;
    }
  }

  #failed(wait: Wait, { fault: why }: StatementFault): void {
    const { lock } = wait;
    const fault = waitFault(lock, why);
    this.#host.table.end(lock, fault.outcome === "unknown" ? "unknown" : "absent");
    wait.failed(fault);
  }

  #granted(
    waiter: WaiterSession,
    { waits }: WaiterGroup,
    turn: Turn & { readonly status: "granted" },
  ): void {
    const { table } = this.#host;
    const fencingToken = tokenOf(turn.position, waiter.session.facts.timeline);
    waiter.share(waits.length);
    for (const { lock } of waits) table.grant(lock, waiter, fencingToken);
    for (const wait of waits) {
      if (wait.lock.isUnwanted) this.#host.startRelease(wait.lock);
      else wait.granted(waiter, turn.sentAtMs);
    }
  }

  #freed(waiter: WaiterSession): void {
    this.#busy.delete(waiter);
    if (!waiter.session.isEnded) this.#idle.push(waiter);
    this.#serve();
  }

  /** Removes a failed or aborted request from the backlog, unless it has a statement in flight. */
  #left(wait: Wait): void {
    if (!this.#backlog.has(wait) || wait.isUnderWay) return;
    this.#backlog.delete(wait);
    this.#host.table.end(wait.lock, "absent");
  }

  #leftUnknown(wait: Wait): void {
    this.#backlog.delete(wait);
    this.#host.table.end(wait.lock, "unknown");
  }

  #scheduleCheck(): Timer {
    const { clock } = this.#host.settings;
    return startPatientTimer(
      clock,
      CHECK_INTERVAL_MS,
      () => {
        this.#checkTimer = undefined;
        for (const { session, isUnresponsive } of this.#busy.keys()) {
          if (isUnresponsive) session.destroy("the server did not respond");
        }
        void this.#yieldToIndexBuilds();
        const nowMs = clock.monotonicMs();
        for (const waiter of this.#idle.splice(0)) {
          const keptMs = Math.min(KEEP_WARM_MS, waiter.validMs * KEEP_WARM_SHARE);
          if (nowMs - waiter.idleSinceMs < keptMs) this.#idle.push(waiter);
          else void waiter.session.close();
        }
        if (this.#busy.size + this.#idle.length > 0) this.#checkTimer = this.#scheduleCheck();
      },
      { ref: false },
    );
  }

  /**
   * `CREATE INDEX CONCURRENTLY` waits for all older statements, including lock waits. This restarts every
   * wait once for each newly blocked build. A restarted wait loses its position in the server's queue.
   */
  async #yieldToIndexBuilds(): Promise<void> {
    const waits = [...this.#busy.values()].filter(({ cancel }) => cancel !== undefined);
    if (waits.length === 0) return;
    const before = this.#builds;
    try {
      const control = await this.#host.sessions.control();
      const { result } = await control.query(INDEX_BUILDS);
      this.#builds = new Set(result.rows.map(([build]) => String(build)));
    } catch {
      // The next periodic check retries.
      return;
    }
    if ([...this.#builds].some((build) => !before.has(build))) {
      for (const { cancel } of waits) cancel?.();
    }
  }

  #schedulePoll(): void {
    if (this.#pollTimer !== undefined || this.#isClosed) return;
    const { clock, random } = this.#host.settings;
    this.#pollTimer = clock.setTimer(POLL_INTERVAL_MS * (0.5 + random.fraction()), () => {
      this.#pollTimer = undefined;
      const waits = this.#backlog.nextToPoll(TRY_COUNT_MAX);
      for (const wait of waits) void this.#try(wait);
      void this.#gates.close(waits);
      if (this.#backlog.size > 0) this.#schedulePoll();
    });
  }

  async #try(wait: Wait): Promise<void> {
    const { table, sessions } = this.#host;
    const { lock, classMs } = wait;
    if (!table.claim(lock)) return;
    wait.isTried = true;
    try {
      const session = await sessions.get(classMs);
      const grant = await tryOn(session, wait);
      if (grant === undefined) return table.unclaim(lock);
      this.#backlog.delete(wait);
      table.grant(lock, session, tokenOf(grant.position, session.session.facts.timeline));
      if (lock.isUnwanted) this.#host.startRelease(lock);
      else wait.granted(session, grant.sentAtMs);
      this.vacated(lock);
    } catch (error) {
      table.unclaim(lock);
      if (!LockError.is(error)) throw error;
      if (wait.isOver && error.outcome === "unknown") this.#leftUnknown(wait);
    } finally {
      wait.isTried = false;
      if (wait.isOver) this.#left(wait);
      else if (wait.connectError !== undefined) this.#failInBacklog(wait, wait.connectError);
      else this.#joins(wait);
      // `#serve` skipped this request while the attempt was in flight.
      this.#serve();
    }
  }
}

/** The outcome of a cancelled wait. A session that disconnected before responding may still hold the lock. */
function leftOn({ fault }: Session): ReleaseOutcome {
  return fault === undefined || fault.isEnd ? "absent" : "unknown";
}
