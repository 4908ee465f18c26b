import type { LockError } from "@holdfast/core";
import {
  closedError,
  type Grant,
  type ReleaseOutcome,
  type TimeLimit,
} from "@holdfast/core/provider";
import type { ConnectionBudget } from "../driver/connection-budget.ts";
import { type Session, StatementFault } from "../driver/session.ts";
import { tokenOf } from "../locks/grant.ts";
import type { HeldLock } from "../locks/held-lock.ts";
import type { LockSessions } from "../locks/lock-sessions.ts";
import type { LockTable } from "../locks/lock-table.ts";
import type { PostgresSettings } from "../postgres-options.ts";
import { notOpened } from "../protocol/classify-error.ts";
import { SessionBacklog } from "./backlog.ts";
import { Gates } from "./gates.ts";
import { HealthChecks } from "./health-checks.ts";
import { Poller } from "./poller.ts";
import { waitInSlices } from "./slices.ts";
import { Wait } from "./wait.ts";
import { waitFault } from "./wait-errors.ts";
import { WaiterGroup } from "./waiter-group.ts";
import { type Turn, WaiterSession } from "./waiter-session.ts";

interface PoolHost {
  readonly settings: PostgresSettings;
  readonly table: LockTable;
  readonly sessions: LockSessions;
  readonly budget: ConnectionBudget;
  readonly answers: TimeLimit;
  opened(session: Session, validMs: () => number): void;
  /** The channel on which a holder receives requests. */
  channel(): { readonly isListening: boolean; listenOn(session: Session): void };
  startRelease(lock: HeldLock): void;
}

const IDLE_TIMEOUT = "57P05";

/**
 * A bounded pool of sessions that block on locks. Requests without a session wait in a FIFO backlog. A lock
 * stays on the session that waited for it, so holders can occupy the whole pool. The backlog is therefore
 * also polled on the non-blocking lock sessions.
 */
export class WaiterPool {
  readonly #host: PoolHost;
  readonly #idle: WaiterSession[] = [];
  readonly #busy = new Map<WaiterSession, WaiterGroup>();
  readonly #backlog = new SessionBacklog();
  readonly #gates: Gates;
  readonly #poller: Poller;
  readonly #checks: HealthChecks;
  #openingCount = 0;
  #isClosed = false;

  constructor(host: PoolHost) {
    this.#host = host;
    this.#gates = new Gates(host.sessions);
    this.#poller = new Poller({
      ...host,
      backlog: this.#backlog,
      gates: this.#gates,
      notOpened: (error) => this.#notOpened(error),
      granted: (lock) => this.vacated(lock),
      tried: (wait) => this.#tried(wait),
    });
    this.#checks = new HealthChecks({
      ...host,
      backlog: this.#backlog,
      busy: this.#busy,
      idle: this.#idle,
      needsLockSession: () => this.needsLockSession,
      listenOn: (holder) => this.#listenOn(holder),
      fail: (wait, error) => this.#failInBacklog(wait, error),
    });
  }

  /** True while a request is waiting and is not parked, or a session of this pool holds a lock. */
  get needsLockSession(): boolean {
    if (this.#backlog.size > 0) return true;
    return [...this.#busy.values()].some(({ parking }) => !parking.isParked);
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
    if (this.#backlog.has(wait) && !this.#backlog.isBehind(lock, wait)) void this.#poller.try(wait);
    return wait.promise;
  }

  /** Whether a new request must queue behind requests in the backlog. */
  isBehind(lock: HeldLock): boolean {
    return this.#backlog.isBehind(lock);
  }

  /** Called after a release. Permits may be free, so this tries the first request in the backlog without waiting for a poll. */
  vacated({ key, permits, host }: HeldLock): void {
    const isSpent = host instanceof WaiterSession && host.isListener && !this.#busy.has(host);
    if (isSpent) void host.session.close();
    const next = permits === undefined ? undefined : this.#backlog.firstOf(key);
    if (next !== undefined && !next.isTried && !this.#isClosed) void this.#poller.try(next);
  }

  close(): void {
    this.#isClosed = true;
    this.#checks.close();
    this.#poller.close();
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
      const group = new WaiterGroup(wait, () => waiter.cancel(), this.#host.settings.clock);
      wait.cancel = () => this.#leave(group, wait);
      this.#backlog.delete(wait);
      this.#busy.set(waiter, group);
      if (group.isOpen) for (const other of this.#backlog) this.#addToGroup(group, other);
      void this.#run(waiter, group);
    }
    if (this.#backlog.size === 0) return;
    this.#checks.schedule();
    if (this.#mayOpen()) void this.#open();
    else this.#poller.schedule();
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
    // A parked statement cannot acquire the lock, and ends by itself.
    if (group.drop(wait) || group.parking.state === "parked") this.#end(wait, "absent");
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
    if (sessions.isOpen && budget.server.isBackingOff) return false;
    const reserved = sessions.isOpen ? 0 : 1;
    // A session stays idle while the request that it was opened for is being polled.
    const expectedCount = this.#openingCount + this.#idle.length;
    return expectedCount < this.#backlog.size && budget.left > reserved;
  }

  async #open(): Promise<void> {
    const { budget, settings, sessions, opened } = this.#host;
    const { clock, commandTimeoutMs } = settings;
    const [first] = this.#backlog;
    if (first === undefined) return;
    this.#openingCount += 1;
    try {
      // Setting the idle timeout on connect lets the server end the session if this process stalls.
      const session = await budget.open({ validMs: first.classMs });
      const freed = (waiter: WaiterSession): void => this.#freed(waiter);
      const own = { clock, sessions, commandTimeoutMs, freed };
      const waiter = new WaiterSession(session, first.classMs, own);
      opened(session, () => waiter.validMs);
      session.onEnd(() => this.#freed(waiter));
      if (this.#isClosed) return await session.close();
      this.#idle.push(waiter);
      this.#checks.schedule();
    } catch (error) {
      this.#notOpened(error);
    } finally {
      this.#openingCount -= 1;
      this.#serve();
    }
  }

  /** Fails the backlog with the connection error. Otherwise requests would wait forever for an unreachable server. */
  #notOpened(error: unknown): void {
    // A full server is reachable, so the backlog is polled on the session that is already open.
    if (this.#host.budget.server.isFull && this.#host.sessions.any() !== undefined) return;
    for (const wait of this.#backlog) {
      wait.connectError = notOpened(error, wait.lock.name);
      if (!wait.isTried) this.#failInBacklog(wait, wait.connectError);
    }
  }

  /** An attempt in flight still completes, and its grant is released. */
  #failInBacklog(wait: Wait, error: LockError): void {
    wait.lock.isUnwanted = true;
    wait.failed(error);
    this.#left(wait);
  }

  async #run(waiter: WaiterSession, group: WaiterGroup): Promise<void> {
    const host = {
      gates: this.#gates,
      answers: this.#host.answers,
      hasBacklog: () => this.#backlog.size > 0,
      isShortOfSessions: () => this.#backlog.size > this.#openingCount,
    };
    let turn = await waitInSlices(waiter, group, host).catch(
      (error: unknown) => error as StatementFault,
    );
    group.cancel = undefined;
    for (const wait of group.waits) wait.cancel = undefined;
    if ("status" in turn && turn.status === "granted") {
      const { fault } = waiter.session;
      if (fault === undefined) return this.#granted(waiter, group, turn);
      turn = new StatementFault(fault);
    }
    // A blocked event loop can leave the session idle between two slices. That is not a fault of the server.
    const failure = turn instanceof Error && turn.fault.reason !== IDLE_TIMEOUT ? turn : undefined;
    for (const wait of group.waits) {
      if (failure !== undefined) this.#failed(wait, failure);
      else if (wait.isOver) this.#end(wait, leftOn(waiter.session));
      else this.#backlog.add(wait);
    }
    this.#freed(waiter);
  }

  #failed(wait: Wait, { fault: why }: StatementFault): void {
    const fault = waitFault(wait.lock, why);
    this.#end(wait, fault.outcome === "unknown" ? "unknown" : "absent");
    wait.failed(fault);
  }

  /** Ends the record of a request that was not granted. */
  #end({ lock, isInDoubt }: Wait, outcome: ReleaseOutcome): void {
    this.#host.table.end(lock, isInDoubt ? "unknown" : outcome);
  }

  #granted(
    waiter: WaiterSession,
    { waits }: WaiterGroup,
    turn: Turn & { readonly status: "granted" },
  ): void {
    const { table } = this.#host;
    const fencingToken = tokenOf(turn.position, waiter.session.facts.timeline);
    waiter.hold(waits.length);
    this.#listenOn(waiter);
    for (const { lock } of waits) table.grant(lock, waiter, fencingToken);
    for (const wait of waits) {
      if (wait.lock.isUnwanted) this.#host.startRelease(wait.lock);
      else wait.granted(waiter, turn.sentAtMs);
    }
  }

  #freed(waiter: WaiterSession): void {
    this.#busy.delete(waiter);
    this.#checks.sessionFreed();
    if (!waiter.session.isEnded && !waiter.isListener) this.#idle.push(waiter);
    this.#serve();
  }

  /** Removes a failed or aborted request from the backlog. If it has an attempt in flight, that attempt ends its record. */
  #left(wait: Wait): void {
    if (!this.#backlog.has(wait)) return;
    this.#backlog.delete(wait);
    if (wait.isTried) this.#host.table.unclaim(wait.lock);
    else this.#end(wait, "absent");
  }

  /** A holder must receive `inspect` and `breakLock` requests, even if no lock session is open. */
  #listenOn(holder: WaiterSession): void {
    const channel = this.#host.channel();
    if (channel.isListening) return;
    channel.listenOn(holder.session);
    holder.isListener = true;
  }

  /** Applies what happened to a request while its attempt was in flight. */
  #tried(wait: Wait): void {
    wait.isTried = false;
    if (wait.isOver) {
      this.#backlog.delete(wait);
      if (wait.lock.state === "asking") this.#end(wait, "absent");
    } else if (wait.connectError !== undefined) {
      this.#failInBacklog(wait, wait.connectError);
    } else {
      this.#joins(wait);
    }
    this.#serve();
  }
}

/** The outcome of a cancelled wait. A session that disconnected before responding may still hold the lock. */
function leftOn({ fault }: Session): ReleaseOutcome {
  return fault === undefined || fault.isEnd ? "absent" : "unknown";
}
