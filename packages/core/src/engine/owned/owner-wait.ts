import { LockError } from "../../api/lock-error.ts";
import type { OwnedGrant } from "../../api/owned-lock.ts";
import { Backoff } from "../../time/backoff.ts";
import { sleep, untilAborted } from "../../time/waits.ts";
import type { AcquireSettings, Settings } from "../options/settings.ts";
import { closedError } from "../waiting/closed-error.ts";
import { isTransient, Repeats, requestedDelayMs } from "../waiting/repeats.ts";
import { type OwnerRequests, withUnknownOutcome } from "./owner-requests.ts";

/** Every waiting call polls separately, so the backoff may grow at least to this delay. */
const BACKOFF_MS_MAX = 500;

/**
 * One acquiring call of an owner. It polls, because leaving the backend's queue would write a tombstone for the owner's
 * holder ID.
 */
export class OwnerWait {
  readonly #settings: Settings;
  readonly #requests: OwnerRequests;
  readonly #call: AcquireSettings;
  readonly #stop = new AbortController();
  /** True while a request is in flight, and after a request with an unknown outcome. */
  #mayHold = false;

  constructor(settings: Settings, requests: OwnerRequests, call: AcquireSettings) {
    this.#settings = settings;
    this.#requests = requests;
    this.#call = call;
  }

  /** Makes a single attempt, which is repeated only after a transient fault (G-18). */
  tryOnce(): Promise<OwnedGrant | undefined> {
    return this.#run(() => this.#tryOnce());
  }

  wait(): Promise<OwnedGrant> {
    return this.#run(async () => {
      const grant = await (this.#call.waitMs === 0 ? this.#tryOnce() : this.#poll());
      if (grant !== undefined) return grant;
      throw this.#error("WAIT_TIMEOUT", ` within ${this.#call.waitMs} ms: it has another holder`);
    });
  }

  close(): void {
    this.#stop.abort(closedError(this.#requests.name));
  }

  async #run<Result>(acquire: () => Promise<Result>): Promise<Result> {
    const { signal } = this.#call;
    const onAbort = (): void =>
      this.#stop.abort(this.#error("ABORTED", ": the signal was aborted", signal?.reason));
    if (signal?.aborted) onAbort();
    signal?.addEventListener("abort", onAbort);
    try {
      const stop = this.#stop.signal;
      return await untilAborted(acquire(), stop, () => stop.reason);
    } catch (error) {
      throw this.#mayHold && LockError.is(error) ? withUnknownOutcome(error) : error;
    } finally {
      signal?.removeEventListener("abort", onAbort);
    }
  }

  async #tryOnce(): Promise<OwnedGrant | undefined> {
    let repeats: Repeats | undefined;
    for (;;) {
      const result = await this.#attempt();
      if (!LockError.is(result)) return result;
      repeats ??= new Repeats(this.#settings);
      const delayMs = repeats.delayMsAfter(result);
      if (delayMs === undefined) throw result;
      if (delayMs > 0) await sleep(this.#settings.clock, delayMs, { signal: this.#stop.signal });
    }
  }

  /** Resolves with undefined if `waitMs` has passed and the lock was held during the wait. */
  async #poll(): Promise<OwnedGrant | undefined> {
    const { clock, random, backoffMsMin, backoffMsMax, defaults } = this.#settings;
    const { waitMs = Number.POSITIVE_INFINITY, unavailableMs = defaults.ttlMs } = this.#call;
    const backoff = new Backoff(backoffMsMin, Math.max(backoffMsMax, BACKOFF_MS_MAX), random);
    const endsAtMs = clock.monotonicMs() + waitMs;
    let outageSinceMs: number | undefined;
    let wasHeld = false;
    for (;;) {
      const result = await this.#attempt();
      if (result !== undefined && !LockError.is(result)) return result;
      const nowMs = clock.monotonicMs();
      wasHeld ||= result === undefined;
      outageSinceMs = result === undefined ? undefined : (outageSinceMs ?? nowMs);
      if (nowMs >= endsAtMs && wasHeld) return undefined;
      if (nowMs >= endsAtMs || nowMs - (outageSinceMs ?? nowMs) >= unavailableMs) throw result;
      const delayMs = nextDelayMs(backoff, result);
      await sleep(clock, Math.min(delayMs, endsAtMs - nowMs), { signal: this.#stop.signal });
    }
  }

  /** Returns a transient error, and throws any other. */
  async #attempt(): Promise<OwnedGrant | LockError | undefined> {
    this.#stop.signal.throwIfAborted();
    const mayHoldAlready = this.#mayHold;
    this.#mayHold = true;
    try {
      const grant = await this.#requests.acquire(this.#call);
      if (grant === undefined) this.#mayHold = mayHoldAlready;
      return grant;
    } catch (error) {
      if (!LockError.is(error)) throw error;
      if (error.outcome === "not-applied") this.#mayHold = mayHoldAlready;
      if (isTransient(error)) return error;
      throw error;
    }
  }

  #error(code: "ABORTED" | "WAIT_TIMEOUT", text: string, cause?: unknown): LockError {
    const { name: lockName } = this.#requests;
    const message = `lock ${JSON.stringify(lockName)} was not acquired${text}`;
    return new LockError(code, message, { lockName, cause });
  }
}

function nextDelayMs(backoff: Backoff, fault: LockError | undefined): number {
  return Math.max(backoff.nextMs(), fault === undefined ? 0 : requestedDelayMs(fault));
}
