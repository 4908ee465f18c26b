import type { LockError } from "../../api/lock-error.ts";
import { Holding } from "../lease/holding.ts";
import type { Cleanup } from "../lease/in-doubt.ts";
import {
  AcquireAttempt,
  type Acquirer,
  type AttemptListener,
  type AttemptResult,
} from "./acquirer.ts";
import type { DeferredTimers } from "./deferred-timers.ts";
import { onAbort } from "./on-abort.ts";
import type { Waiter } from "./waiter.ts";

export interface FirstAttemptOwner {
  readonly name: string;
  readonly services: { readonly acquirer: Acquirer; readonly deferredTimers: DeferredTimers };
  /** Returns false if the waiter cannot simply receive the grant. */
  serveFirst(holding: Holding): boolean;
  /** Passes the attempt to a dispatcher, unless that has happened. Its loop becomes the attempt's listener. */
  startWaiting(): void;
}

/**
 * The attempt of a call that finds its name unused. It decides nothing: on any event except a usable grant, the name
 * creates its dispatcher, which takes over the call and the attempt.
 */
export class FirstAttempt implements AttemptListener {
  readonly sent: AcquireAttempt;
  readonly controller: AbortController | undefined;
  /** Receives the result of `watchAttempt`. */
  watcher: ((isGranted: boolean | Promise<boolean>) => void) | undefined = undefined;
  /** False until `send` returns. An in-process provider responds before that. */
  hasWaited = false;
  readonly #owner: FirstAttemptOwner;
  #unsubscribe: (() => void) | undefined;

  constructor(owner: FirstAttemptOwner, waiter: Waiter) {
    this.#owner = owner;
    this.sent = new AcquireAttempt(waiter, this);
    this.controller = waiter.isCancellable ? new AbortController() : undefined;
    this.sent.signal = this.controller?.signal;
  }

  send(): void {
    const { name, services } = this.#owner;
    const { timeoutAtMs, settings } = this.sent.waiter;
    const { signal, waitMs = 0 } = settings;
    // Halfway, a waiter needs its own timer; see `WaitLine`.
    if (timeoutAtMs !== undefined)
      services.deferredTimers.add(this, timeoutAtMs - Math.ceil(waitMs / 2));
    if (signal !== undefined) this.#unsubscribe = onAbort(signal, () => this.#owner.startWaiting());
    services.acquirer.send(name, this.sent);
    this.hasWaited = true;
  }

  /** Stops watching the caller's timeout and signal. */
  stop(): void {
    if (this.sent.waiter.timeoutAtMs !== undefined)
      this.#owner.services.deferredTimers.delete(this);
    this.#unsubscribe?.();
  }

  startTimer(): void {
    this.#owner.startWaiting();
  }

  onResponse(sent: AcquireAttempt, result: AttemptResult): void {
    if (result instanceof Holding && !sent.waiter.isAborted && this.#owner.serveFirst(result))
      return;
    this.#owner.startWaiting();
    sent.listener.onResponse(sent, result);
  }

  onFault(sent: AcquireAttempt, error: LockError, cleanup?: Cleanup): void {
    this.#owner.startWaiting();
    sent.listener.onFault(sent, error, cleanup);
  }
}
