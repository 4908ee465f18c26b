import type { Clock } from "@holdfast/core";
import {
  type LockProvider,
  overdueMs,
  RENEWAL_TIMING,
  type RenewRequest,
  WakeTimer,
} from "@holdfast/core/provider";
import type { MainClock } from "./main-clock.ts";
import type { Coverage, Notice, RenewalRecord } from "./protocol.ts";
import { RenewalSender } from "./renewal-sender.ts";

interface StandbyContext {
  readonly provider: Pick<LockProvider, "capabilities" | "renew" | "release">;
  readonly clock: Clock;
  readonly mainClock: MainClock;
  readonly blockedMsMax: number;
  readonly notify: (notice: Notice) => void;
}

interface TrackedLock {
  request: RenewRequest;
  dueAtMs: number;
  /** When the last confirmed grant or renewal runs out. No deadline in the main thread is later. */
  expiresAtMs: number;
  untilMs: number;
  heardAtMs: number;
  /** True from a renewal until the next response. */
  isUnanswered?: boolean;
}

/**
 * Runs in the worker, and renews a covered lock when core's own renewal is overdue. It stops `blockedMsMax` after the
 * main thread last showed that its event loop runs, so that a hung process loses its locks.
 */
export class StandbyRenewer {
  readonly #context: StandbyContext;
  readonly #sender: RenewalSender;
  readonly #locks = new Map<string, TrackedLock>();
  /**
   * A lock that cannot be transferred may belong to a session, which the renewals of other locks keep alive. A blocked
   * main thread cannot release it when it expires, so this class does.
   */
  readonly #releasesExpired: boolean;
  readonly #timer: WakeTimer;

  constructor(context: StandbyContext) {
    this.#context = context;
    this.#sender = new RenewalSender(context.provider, context.mainClock);
    this.#releasesExpired = !context.provider.capabilities.transferable;
    const nowMs = (): number => context.mainClock.nowMs();
    this.#timer = new WakeTimer(context.clock, () => this.#tick(), { nowMs });
  }

  /**
   * Also called for an attempt with an unknown outcome, which may have been granted. A grant is not renewed until core
   * covers it, because its waiter may be blocked.
   */
  onGrant(request: RenewRequest, expiresAtMs: number): void {
    if (!this.#releasesExpired) return;
    const never = Number.NEGATIVE_INFINITY;
    const times = { dueAtMs: expiresAtMs, expiresAtMs, untilMs: never, heardAtMs: never };
    this.#locks.set(request.holderId, { request, ...times });
    this.#timer.wakeBy(expiresAtMs);
  }

  cover(request: RenewRequest, { lateTtlMs, ...times }: Coverage): void {
    const { holderId } = request;
    const lock = this.#locks.get(holderId) ?? { request, ...times };
    this.#locks.set(holderId, lock);
    // After a hand-off, the main thread may not have read the latest renewal.
    if (lock.heardAtMs === Number.NEGATIVE_INFINITY) lock.dueAtMs = times.dueAtMs;
    lock.untilMs = times.untilMs;
    lock.heardAtMs = times.heardAtMs;
    if (lateTtlMs !== undefined) this.#sender.expectLate(holderId, lateTtlMs);
    this.#timer.wakeBy(this.#wakeAtMs(lock, this.#context.mainClock.nowMs()));
  }

  forget(holderId: string): void {
    this.#locks.delete(holderId);
    this.#sender.forget(holderId);
  }

  /** Forwards core's renewals, which also show that the main thread was running at `postedAtMs`. */
  async renewForCore(
    requests: readonly RenewRequest[],
    postedAtMs: number,
  ): Promise<readonly RenewalRecord[]> {
    const nowMs = this.#context.mainClock.nowMs();
    for (const marked of requests) {
      // The marks apply to core's renewal only. A later one that only read the lock would let it expire.
      const {
        isOverdue: _overdue,
        isAdoption: _adoption,
        isHandOff: _handOff,
        ...request
      } = marked;
      const lock = this.#locks.get(request.holderId);
      if (lock === undefined) continue;
      lock.request = request;
      lock.isUnanswered = true;
      lock.heardAtMs = postedAtMs;
      // Core retries a failed renewal before this time.
      lock.dueAtMs = Math.max(lock.dueAtMs, (nowMs + lock.expiresAtMs) / 2);
      this.#timer.wakeBy(this.#wakeAtMs(lock, nowMs));
    }
    const conflicts = requests.flatMap((request) => this.#sender.conflictsWith(request));
    if (conflicts.length > 0) await Promise.all(conflicts);
    return await this.#send(requests, false);
  }

  /** Restarts `blockedMsMax` for every covered lock. */
  onRunning(postedAtMs: number): void {
    const nowMs = this.#context.mainClock.nowMs();
    for (const lock of this.#locks.values()) {
      if (lock.heardAtMs === Number.NEGATIVE_INFINITY) continue;
      lock.heardAtMs = postedAtMs;
      this.#timer.wakeBy(this.#wakeAtMs(lock, nowMs));
    }
  }

  /**
   * Sets the timer from the current estimate of the main thread's clock. A replacement worker receives its locks in
   * messages that waited for it to start, so its first estimate is behind by that time, and the timer is late.
   */
  resetTimer(): void {
    const nowMs = this.#context.mainClock.nowMs();
    this.#timer.cancel();
    for (const lock of this.#locks.values()) this.#timer.wakeBy(this.#wakeAtMs(lock, nowMs));
  }

  stop(): void {
    this.#locks.clear();
    this.#timer.cancel();
  }

  async #send(
    requests: readonly RenewRequest[],
    isStandby: boolean,
  ): Promise<readonly RenewalRecord[]> {
    const { mainClock, notify } = this.#context;
    const renewals = await this.#sender.send(requests, (holderId) => this.#locks.has(holderId));
    const nowMs = mainClock.nowMs();
    for (const renewal of renewals) this.#settle(renewal, isStandby, nowMs);
    // A blocked main thread cannot receive the response to its own renewal, but it can read this notice.
    notify(["renewals", nowMs, isStandby, renewals]);
    return renewals;
  }

  #settle({ holderId, ttlMs, outcome }: RenewalRecord, isStandby: boolean, nowMs: number): void {
    const lock = this.#locks.get(holderId);
    if (lock === undefined) return;
    lock.isUnanswered = false;
    const { retryMsMin, retryMsMax } = RENEWAL_TIMING;
    const retryAtMs = nowMs + Math.max(retryMsMin, Math.min(ttlMs / 10, retryMsMax));
    if (outcome.status === "lost") {
      this.onLoss(holderId);
    } else if (outcome.status === "renewed") {
      const { sentAtMs, validMs } = outcome;
      lock.expiresAtMs = Math.max(lock.expiresAtMs, sentAtMs + validMs);
      lock.dueAtMs = Math.max(retryAtMs, sentAtMs + validMs / (isStandby ? 3 : 2));
    } else if (isStandby) {
      lock.dueAtMs = retryAtMs;
    }
    this.#timer.wakeBy(this.#wakeAtMs(lock, nowMs));
  }

  /** Part of a lost lock can remain on a session, so the lock is still released when it expires. */
  onLoss(holderId: string): void {
    const lock = this.#locks.get(holderId);
    if (lock !== undefined) lock.untilMs = Number.NEGATIVE_INFINITY;
  }

  #mayRenewAt(atMs: number, { untilMs, heardAtMs, expiresAtMs }: TrackedLock): boolean {
    return atMs < Math.min(untilMs, expiresAtMs, heardAtMs + this.#context.blockedMsMax);
  }

  #wakeAtMs(lock: TrackedLock, nowMs: number): number {
    if (this.#mayRenewAt(Math.max(nowMs, lock.dueAtMs), lock)) return lock.dueAtMs;
    return this.#releasesExpired ? lock.expiresAtMs : Number.POSITIVE_INFINITY;
  }

  #tick(): void {
    const nowMs = this.#context.mainClock.nowMs();
    const due: RenewRequest[] = [];
    let nextAtMs = Number.POSITIVE_INFINITY;
    for (const lock of this.#locks.values()) {
      if (this.#releasesExpired && nowMs >= lock.expiresAtMs) {
        this.#releaseExpired(lock.request, nowMs);
        continue;
      }
      const isDue = lock.dueAtMs <= nowMs + lock.request.ttlMs * RENEWAL_TIMING.earlyFraction;
      if (isDue && this.#mayRenewAt(nowMs, lock)) {
        due.push(lock.isUnanswered ? { ...lock.request, isOverdue: true } : lock.request);
        lock.isUnanswered = true;
        lock.dueAtMs =
          nowMs + Math.max(overdueMs(lock.expiresAtMs - nowMs), lock.request.ttlMs / 10);
      }
      nextAtMs = Math.min(nextAtMs, this.#wakeAtMs(lock, nowMs));
    }
    this.#timer.wakeBy(nextAtMs);
    if (this.#context.provider.capabilities.renewsSeparately) {
      for (const request of due) void this.#send([request], true);
    } else if (due.length > 0) {
      void this.#send(due, true);
    }
  }

  /** The notice comes first, so that the main thread ignores a renewal that is confirmed later. */
  #releaseExpired(request: RenewRequest, nowMs: number): void {
    const { provider, notify } = this.#context;
    this.forget(request.holderId);
    notify(["loss", nowMs, request.holderId, "expired"]);
    const release = async () => await provider.release({ ...request, inDoubt: false });
    // Core releases the lock again, with retries, once its event loop runs.
    release().catch(() => undefined);
  }
}
