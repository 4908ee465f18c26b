import type { LockError, Timer } from "@holdfast/core";
import { startPatientTimer } from "@holdfast/core/provider";
import type { ConnectionBudget } from "../driver/connection-budget.ts";
import type { LockSessions } from "../locks/lock-sessions.ts";
import type { PostgresSettings } from "../postgres-options.ts";
import { faultAt, noAnswer } from "../protocol/classify-error.ts";
import type { SessionBacklog } from "./backlog.ts";
import { TRY_COUNT_MAX } from "./poller.ts";
import type { Wait } from "./wait.ts";
import { starvedError, waitFault } from "./wait-errors.ts";
import { WaitMonitor } from "./wait-monitor.ts";
import type { WaiterGroup } from "./waiter-group.ts";
import { silenceMsMax, type WaiterSession } from "./waiter-session.ts";

interface CheckedPool {
  readonly settings: PostgresSettings;
  readonly sessions: LockSessions;
  readonly budget: ConnectionBudget;
  readonly backlog: SessionBacklog;
  readonly busy: ReadonlyMap<WaiterSession, WaiterGroup>;
  /** The checks remove the sessions that they close. */
  readonly idle: WaiterSession[];
  needsLockSession(): boolean;
  listenOn(holder: WaiterSession): void;
  /** Fails a request in the backlog. */
  fail(wait: Wait, error: LockError): void;
}

/** The interval between checks for unresponsive sessions, idle sessions and blocked index builds. */
const CHECK_INTERVAL_MS = 500;
/** An idle session stays open for this long, or for `KEEP_WARM_SHARE` of its idle timeout if that is shorter. */
const KEEP_WARM_MS = 30_000;
const KEEP_WARM_SHARE = 1 / 3;
/** How long any unused session stays open while all waits are parked. */
const KEEP_WARM_PARKED_MS = 3_000;
const SILENT = "the server did not respond";

/** The periodic checks of the waiter pool. They end silent and unused sessions, and fail requests that cannot be served. */
export class HealthChecks {
  readonly #host: CheckedPool;
  readonly #monitor: WaitMonitor;
  /** For how long the checks have found the server silent. Blocks of the event loop do not count. */
  #silentMs = 0;
  #timer: Timer | undefined;

  constructor(host: CheckedPool) {
    this.#host = host;
    this.#monitor = new WaitMonitor(host.sessions);
  }

  /** Runs the checks at intervals until the pool has no sessions and no requests. */
  schedule(): void {
    const { clock } = this.#host.settings;
    this.#timer ??= startPatientTimer(clock, CHECK_INTERVAL_MS, this.#check, { ref: false });
  }

  /** A free session can serve the backlog, so no request counts as starved yet. */
  sessionFreed(): void {
    this.#monitor.holdersSeen = new WeakMap();
  }

  close(): void {
    this.#timer?.cancel();
  }

  readonly #check = (): void => {
    const { backlog, busy, idle } = this.#host;
    this.#endSilent();
    this.#checkBusy();
    void this.#failStarved();
    this.#closeUnused();
    this.#timer = undefined;
    if (busy.size + idle.length + backlog.size > 0) this.schedule();
  };

  /** Ends the sessions whose statement has timed out. If the whole server is silent, all waits fail together. */
  #endSilent(): void {
    const { budget, settings, backlog, busy, idle, fail } = this.#host;
    const isOutage = budget.isSilent && this.#silentMs >= silenceMsMax(settings.commandTimeoutMs);
    this.#silentMs = budget.isSilent ? this.#silentMs + CHECK_INTERVAL_MS : 0;
    for (const wait of isOutage ? backlog : []) {
      const fault = faultAt(settings.address, noAnswer(SILENT));
      fail(wait, waitFault(wait.lock, fault, wait.isTried));
    }
    for (const [waiter, { isQueued }] of [...busy]) {
      if (!waiter.isUnresponsive && !(isOutage && isQueued)) continue;
      // The idle sessions are probably dead too, and each would fail another wait.
      for (const { session } of idle.splice(0)) void session.close();
      waiter.session.destroy(SILENT);
    }
  }

  #checkBusy(): void {
    const { sessions, budget, backlog, busy, listenOn } = this.#host;
    for (const [waiter, { cancel }] of busy) if (cancel === undefined) listenOn(waiter);
    const queued = [...busy].filter(([, group]) => group.isQueued);
    if (queued.length === 0 || (!sessions.isOpen && budget.server.isBackingOff)) return;
    // Without PL/pgSQL, every slice of a parked wait would write an error to the server's log.
    const hasBlocks = queued.every(([{ session }]) => session.facts.hasBlocks);
    void this.#monitor.check(new Map(queued), hasBlocks && backlog.size === 0);
  }

  /** While every session holds a lock, the backlog cannot join the server's queue. */
  async #failStarved(): Promise<void> {
    const { budget, backlog, busy, fail } = this.#host;
    const isAnyWaiting = busy.values().some(({ cancel }) => cancel !== undefined);
    if (backlog.size === 0 || budget.left > 0 || isAnyWaiting) return;
    const polled = [...backlog].slice(0, TRY_COUNT_MAX);
    for (const wait of await this.#monitor.starved(polled).catch(() => [])) {
      if (backlog.has(wait)) fail(wait, starvedError(wait.lock));
    }
  }

  #closeUnused(): void {
    const { settings, sessions, busy, idle, needsLockSession } = this.#host;
    const onlyWaits = busy.size > 0 && !needsLockSession();
    if (onlyWaits) sessions.closeUnused(KEEP_WARM_PARKED_MS);
    const keptMsMax = onlyWaits ? KEEP_WARM_PARKED_MS : KEEP_WARM_MS;
    const nowMs = settings.clock.monotonicMs();
    for (const waiter of idle.splice(0)) {
      const keptMs = Math.min(keptMsMax, waiter.validMs * KEEP_WARM_SHARE);
      if (nowMs - waiter.idleSinceMs < keptMs) idle.push(waiter);
      else void waiter.session.close();
    }
  }
}
