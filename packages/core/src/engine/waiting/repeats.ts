import { LockError } from "../../api/lock-error.ts";
import { isBackendFault } from "../../provider/fault.ts";
import { sleep } from "../../time/waits.ts";
import type { Cleanup } from "../lease/in-doubt.ts";
import type { Settings } from "../options/settings.ts";

/** The mean delay before each repeat of a single attempt, which gives a server or a connection time to recover. */
const DELAYS_MS = [50, 250];
/** Later repeats are sent only this soon after the first fault, so that a call fails promptly if requests time out. */
const REPEATING_MS_MAX = 750;
/** A single attempt fails at once if the server requests a longer delay. A wait retries after this time at the latest. */
const RETRY_AFTER_MS_MAX = 5_000;

/** True if another request may succeed without an operator's action. */
export function isTransient({ code }: LockError): boolean {
  return code === "BACKEND_UNAVAILABLE" || code === "NO_QUORUM";
}

/**
 * True for a transient error that a provider has classified. Any other error may come from a test double, whose test
 * would hang on a timer that it does not advance.
 */
export function isOutage(error: LockError): boolean {
  return isTransient(error) && (isBackendFault(error.cause) || error.votes !== undefined);
}

/** The delay that the server has requested before a wait sends its next request, or 0. */
export function requestedDelayMs(error: LockError): number {
  return Math.min(retryAfterMsOf(error), RETRY_AFTER_MS_MAX);
}

function retryAfterMsOf({ cause }: LockError): number {
  const delayMs = (cause as { readonly retryAfterMs?: unknown } | undefined)?.retryAfterMs;
  return typeof delayMs === "number" && delayMs > 0 ? delayMs : 0;
}

/**
 * Decides whether the request of a single attempt is repeated after a fault (G-18). A single attempt asks for one response
 * about the lock, and a stale route, a dead idle connection or one throttled request is no such response.
 */
export class Repeats {
  readonly #settings: Pick<Settings, "clock" | "random">;
  readonly #firstFaultAtMs: number;
  readonly #cleanups: { readonly error: LockError; readonly cleanup: Cleanup }[] = [];
  #count = 0;

  /** Create it at the first fault of the call. */
  constructor(settings: Pick<Settings, "clock" | "random">) {
    this.#settings = settings;
    this.#firstFaultAtMs = settings.clock.monotonicMs();
  }

  /** The error of an earlier request of this call that may still hold the lock, if there is such a request. */
  get doubt(): LockError | undefined {
    return this.#cleanups.find(({ cleanup }) => !cleanup.isConfirmed)?.error;
  }

  addCleanup(error: LockError, cleanup: Cleanup): void {
    this.#cleanups.push({ error, cleanup });
  }

  /** Resolves when each cleanup has been tried. */
  async tried(): Promise<void> {
    await Promise.all(this.#cleanups.map(({ cleanup }) => cleanup.tried));
  }

  /** Returns the delay before the next request, or undefined if the call fails with this error. */
  delayMsAfter(error: LockError): number | undefined {
    const { clock, random } = this.#settings;
    const delayMs = DELAYS_MS[this.#count];
    const retryAfterMs = retryAfterMsOf(error);
    if (delayMs === undefined || !isTransient(error)) return undefined;
    if (retryAfterMs > RETRY_AFTER_MS_MAX) return undefined;
    if (clock.monotonicMs() - this.#firstFaultAtMs > REPEATING_MS_MAX) return undefined;
    this.#count += 1;
    if (!isOutage(error)) return retryAfterMs;
    return Math.max(retryAfterMs, delayMs * (0.75 + random.fraction() / 2));
  }
}

/** Repeats a request that takes no lock by the same rule. A write is repeated only if it was certainly not applied. */
export async function withRepeats<Value>(
  settings: Pick<Settings, "clock" | "random">,
  kind: "read" | "write",
  send: () => Promise<Value>,
): Promise<Value> {
  let repeats: Repeats | undefined;
  for (;;) {
    try {
      return await send();
    } catch (error) {
      if (!LockError.is(error) || (kind === "write" && error.outcome !== "not-applied"))
        throw error;
      repeats ??= new Repeats(settings);
      const delayMs = repeats.delayMsAfter(error);
      if (delayMs === undefined) throw error;
      if (delayMs > 0) await sleep(settings.clock, delayMs);
    }
  }
}
