import type { LockError } from "../../api/lock-error.ts";
import { abortedError } from "../../provider/common-errors.ts";
import type { EnqueueRequest, Grant } from "../../provider/provider.ts";
import type { Timer } from "../../time/clock.ts";

interface Waiting {
  readonly request: EnqueueRequest;
  readonly resolve: (grant: Grant) => void;
  readonly reject: (error: LockError) => void;
  readonly onAbort: () => void;
}

/** The memory provider's FIFO queue of requests for one name. */
export class MemoryQueue {
  /** A `Map` preserves insertion order and deletes any entry in O(1). */
  readonly #waiting = new Map<string, Waiting>();
  #timer: Timer | undefined;

  get size(): number {
    return this.#waiting.size;
  }

  get first(): EnqueueRequest | undefined {
    for (const { request } of this.#waiting.values()) return request;
    return undefined;
  }

  /** Resolves with the grant; rejects at once when the request's signal aborts. */
  join(request: EnqueueRequest, onLeave: () => void): Promise<Grant> {
    return new Promise((resolve, reject) => {
      const onAbort = (): void => {
        this.remove(request.holderId);
        onLeave();
        reject(abortedError("memory", { lockName: request.name, signal: request.signal }));
      };
      this.#waiting.set(request.holderId, { request, resolve, reject, onAbort });
      request.signal.addEventListener("abort", onAbort, { once: true });
    });
  }

  serve(holderId: string, grant: Grant): void {
    this.#take(holderId)?.resolve(grant);
  }

  remove(holderId: string): void {
    this.#take(holderId);
  }

  /** Replaces the timer that fires when the current holder expires. */
  watch(timer: Timer | undefined): void {
    this.#timer?.cancel();
    this.#timer = timer;
  }

  close(error: LockError): void {
    this.watch(undefined);
    for (const { request } of this.#waiting.values()) this.#take(request.holderId)?.reject(error);
  }

  #take(holderId: string): Waiting | undefined {
    const waiting = this.#waiting.get(holderId);
    if (waiting === undefined) return undefined;
    this.#waiting.delete(holderId);
    waiting.request.signal.removeEventListener("abort", waiting.onAbort);
    return waiting;
  }
}
