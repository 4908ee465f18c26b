import type { LockError } from "../../api/lock-error.ts";
import type { AcquireSettings, Settings } from "../options/settings.ts";
import { guardOf, type RestartGuard } from "./refusal-error.ts";

/** A quorum's default restart guard, rounded up. */
const GUARD_MS_MAX = 62_000;
/** A wait sleeps in the backlog for at most this time, however long its `unavailableMs` is. */
const SLEEP_MS_MAX = 120_000;

type Limits = Pick<AcquireSettings, "ttlMs" | "waitMs" | "unavailableMs">;
type Manager = Pick<Settings, "elapsed">;

/** When the guard that each `LockManager` last warned about ends. */
const warnedUntilMs = new WeakMap<Manager, number>();

/**
 * An uninterrupted series of transient faults, as one waiting call has seen it. It ends the wait after `unavailableMs`.
 *
 * By default that time is the TTL, and starts again whenever the backend refuses because of a restart guard, which has a
 * known end. The guard must end within about a minute of the first fault, so a series of restarts still ends the wait.
 */
export class WaitOutage {
  readonly #manager: Manager;
  readonly #limits: Limits;
  readonly #startedAtMs: number;
  #failingSinceMs: number;
  /** Defined if the last fault was a guard that extends the wait. */
  #guardEndsAtMs: number | undefined;

  /** Create it at the first fault. */
  constructor(manager: Manager, limits: Limits) {
    this.#manager = manager;
    this.#limits = limits;
    this.#startedAtMs = manager.elapsed.nowMs();
    this.#failingSinceMs = this.#startedAtMs;
  }

  /**
   * The time until the next fault could end the wait. In a guard, it counts from the first fault and not from the end of
   * the guard, at which all waits would be due together.
   */
  get retryDueMs(): number {
    const { ttlMs, unavailableMs = ttlMs } = this.#limits;
    const sinceMs =
      this.#guardEndsAtMs === undefined ? this.#failingSinceMs : this.#startedAtMs + GUARD_MS_MAX;
    return Math.min(sinceMs + unavailableMs - this.#manager.elapsed.nowMs(), SLEEP_MS_MAX);
  }

  /** Records a fault, and returns true if it ends the wait. */
  endsWith(error: LockError): boolean {
    const { ttlMs, unavailableMs, waitMs = Number.POSITIVE_INFINITY } = this.#limits;
    const nowMs = this.#manager.elapsed.nowMs();
    const guard = guardOf(error);
    const leftMs = this.#startedAtMs + (unavailableMs ?? GUARD_MS_MAX + ttlMs) - nowMs;
    // The call may have slept since it was refused, so the first fault that is not a guard also starts the time again.
    if (guard === undefined && this.#guardEndsAtMs !== undefined) {
      this.#failingSinceMs = Math.min(nowMs, this.#guardEndsAtMs);
    }
    this.#guardEndsAtMs = undefined;
    if (guard !== undefined && guard.leftMs < leftMs) {
      if (unavailableMs === undefined) {
        this.#failingSinceMs = nowMs;
        this.#guardEndsAtMs = nowMs + guard.leftMs;
      }
      if (guard.leftMs < waitMs) this.#warn(error, guard, nowMs);
    }
    return nowMs - this.#failingSinceMs >= (unavailableMs ?? ttlMs);
  }

  /** Guards that follow each other within a minute get one warning, because a quorum's servers start at different times. */
  #warn({ lockName }: LockError, { leftMs, reason }: RestartGuard, nowMs: number): void {
    const untilMs = warnedUntilMs.get(this.#manager) ?? Number.NEGATIVE_INFINITY;
    warnedUntilMs.set(this.#manager, Math.max(untilMs, nowMs + leftMs));
    if (nowMs < untilMs + GUARD_MS_MAX) return;
    const message = `lock ${JSON.stringify(lockName)} waits ${Math.ceil(leftMs / 1_000)} s for a restart guard: ${reason}`;
    process.emitWarning(message, { type: "HoldfastWarning", code: "HOLDFAST_RESTART_GUARD" });
  }
}
