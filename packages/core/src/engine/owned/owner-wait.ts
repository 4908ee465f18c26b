import { LockError } from "../../api/lock-error.ts";
import type { OwnedGrant } from "../../api/owned-lock.ts";
import { BacklogPlace, LAST_RETRY_MS } from "../../time/backlog.ts";
import { Backoff } from "../../time/backoff.ts";
import type { Timer } from "../../time/clock.ts";
import { FaultBackoff } from "../../time/outage.ts";
import { startPatientTimer } from "../../time/patient-timer.ts";
import { sleep, untilAborted } from "../../time/waits.ts";
import type { AcquireSettings, Settings } from "../options/settings.ts";
import { closedError } from "../waiting/closed-error.ts";
import { isOutage, isTransient, Repeats, requestedDelayMs } from "../waiting/repeats.ts";
import { type Reason, timeoutReason } from "../waiting/wait-errors.ts";
import { WaitOutage } from "../waiting/wait-outage.ts";
import { type OwnerRequests, withUnknownOutcome } from "./owner-requests.ts";

/** Every waiting call polls separately, so the backoff may grow at least to this delay. */
const BACKOFF_MS_MAX = 500;
/**
 * How long the last request may outlast `waitMs`. Nothing cleans up after an owner, so a healthy server must get the
 * time to report whether it granted the lock.
 */
const LAST_RESPONSE_MS = 250;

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
  #wasHeld = false;
  /** The transient error of the last request, unless the backend has responded since. */
  #fault: LockError | undefined;
  #timeout: Timer | undefined;
  /** Defined from a fault until the next response. */
  #place: BacklogPlace | undefined;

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
      throw this.#timeoutError();
    });
  }

  close(): void {
    this.#stop.abort(closedError(this.#requests.name));
  }

  async #run<Result>(acquire: () => Promise<Result>): Promise<Result> {
    const { signal } = this.#call;
    const text = "was not acquired: the signal was aborted";
    const onAbort = (): void =>
      this.#stop.abort(this.#error({ code: "ABORTED", text, cause: signal?.reason }));
    if (signal?.aborted) onAbort();
    signal?.addEventListener("abort", onAbort);
    try {
      const stop = this.#stop.signal;
      return await untilAborted(acquire(), stop, () => stop.reason);
    } catch (error) {
      throw this.#mayHold && LockError.is(error) ? withUnknownOutcome(error) : error;
    } finally {
      // The provider may still be working on a request that timed out.
      this.#stop.abort("the call has ended");
      this.#timeout?.cancel();
      this.#place?.wake();
      this.#place?.endRetry(false);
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

  /** Resolves with undefined if `waitMs` has passed. */
  async #poll(): Promise<OwnedGrant | undefined> {
    const { clock, random, backoffMsMin, backoffMsMax, defaults, outage } = this.#settings;
    const { waitMs = Number.POSITIVE_INFINITY } = this.#call;
    // The TTL of an owned lock can be hours, so it does not determine how long an outage is tolerated.
    const limits = { ...this.#call, ttlMs: defaults.ttlMs };
    const backoff = new Backoff(backoffMsMin, Math.max(backoffMsMax, BACKOFF_MS_MAX), random);
    const faultBackoff = new FaultBackoff(clock, outage);
    const endsAtMs = clock.monotonicMs() + waitMs;
    let faults: WaitOutage | undefined;
    this.#endAfter(waitMs);
    const { signal } = this.#stop;
    if (outage.isLasting) await sleep(clock, outage.firstDelayMs(waitMs), { signal });
    for (;;) {
      const result = await this.#attempt();
      this.#place?.endRetry(!LockError.is(result));
      if (result !== undefined && !LockError.is(result)) return result;
      const nowMs = clock.monotonicMs();
      faults = result && (faults ?? new WaitOutage(this.#settings, limits));
      if (nowMs >= endsAtMs) return undefined;
      if (result !== undefined && faults?.endsWith(result)) throw result;
      const delayMs = nextDelayMs(backoff, faultBackoff, result);
      await this.#pause(delayMs, endsAtMs, faults);
    }
  }

  /** Waits until the next request, at most until `endsAtMs`. After a fault, that request needs a slot of the backlog. */
  async #pause(delayMs: number, endsAtMs: number, faults: WaitOutage | undefined): Promise<void> {
    const { clock, backlog } = this.#settings;
    const { signal } = this.#stop;
    const leftMs = (): number => endsAtMs - clock.monotonicMs();
    this.#place = faults && (this.#place ?? new BacklogPlace(backlog));
    await sleep(clock, Math.min(delayMs, leftMs()), { signal });
    if (faults === undefined || signal.aborted) return;
    await this.#place?.wait(Math.min(faults.retryDueMs, leftMs() - LAST_RETRY_MS));
  }

  /** Ends a wait whose request is not answered. */
  #endAfter(waitMs: number): void {
    if (waitMs === Number.POSITIVE_INFINITY) return;
    const { clock } = this.#settings;
    const end = (): void => this.#stop.abort(this.#timeoutError());
    this.#timeout = clock.setTimer(waitMs, () => {
      this.#timeout = startPatientTimer(clock, LAST_RESPONSE_MS, end);
    });
  }

  /** Returns a transient error, and throws any other. */
  async #attempt(): Promise<OwnedGrant | LockError | undefined> {
    this.#stop.signal.throwIfAborted();
    const mayHoldAlready = this.#mayHold;
    this.#mayHold = true;
    try {
      const grant = await this.#requests.acquire(this.#call, this.#stop.signal);
      this.#settings.outage.end();
      if (grant !== undefined) return grant;
      this.#mayHold = mayHoldAlready;
      this.#wasHeld = true;
      this.#fault = undefined;
      return undefined;
    } catch (error) {
      if (!LockError.is(error)) throw error;
      if (error.outcome === "not-applied") this.#mayHold = mayHoldAlready;
      if (!isTransient(error)) throw error;
      if (isOutage(error)) this.#settings.outage.recordFault();
      this.#fault = error;
      return error;
    }
  }

  #timeoutError(): LockError {
    const error = this.#fault;
    const record = { waitMs: this.#call.waitMs ?? 0, wasHeld: this.#wasHeld, error };
    const reason = timeoutReason(record, this.#settings.provider.address);
    // An outage has the backend's fault as its cause, whether `waitMs` or `unavailableMs` ends the wait.
    return this.#error({ ...reason, cause: this.#wasHeld ? error : error?.cause });
  }

  #error({ code, text, cause }: Reason): LockError {
    const { name: lockName } = this.#requests;
    return new LockError(code, `lock ${JSON.stringify(lockName)} ${text}`, { lockName, cause });
  }
}

function nextDelayMs(backoff: Backoff, faultBackoff: FaultBackoff, fault?: LockError): number {
  if (fault === undefined) return backoff.nextMs();
  return faultBackoff.nextMs(Math.max(backoff.nextMs(), requestedDelayMs(fault)));
}
