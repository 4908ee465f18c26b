import type { Clock } from "./clock.ts";

/**
 * Resolves after `delayMs`, or as soon as `signal` aborts; it never rejects. With `ref: false`, the timer does not keep
 * the process alive.
 *
 * @example
 * ```ts
 * while (!signal.aborted && !(await isFree())) await sleep(clock, 100, { signal });
 * ```
 */
export function sleep(
  clock: Clock,
  delayMs: number,
  {
    signal,
    ref = true,
  }: { readonly signal?: AbortSignal | undefined; readonly ref?: boolean } = {},
): Promise<void> {
  if (signal?.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const onAbort = (): void => {
      timer.cancel();
      resolve();
    };
    const onElapsed = (): void => {
      signal?.removeEventListener("abort", onAbort);
      resolve();
    };
    const timer = clock.setTimer(delayMs, onElapsed, { ref });
    signal?.addEventListener("abort", onAbort, { once: true });
  });
}

/**
 * Waits until `work` settles or `limitMs` has passed, and rejects if `work` rejects in time. Unlike `TimeLimit`, it counts
 * the time for which the event loop is blocked, as the grace period of a shutdown does.
 *
 * @example
 * ```ts
 * await waitAtMost(clock, 1_000, client.quit());
 * ```
 */
export function waitAtMost(clock: Clock, limitMs: number, work: Promise<unknown>): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(limitMs, resolve);
    work.finally(() => timer.cancel()).then(() => resolve(), reject);
  });
}

/**
 * Settles like `work`, but rejects with `createError()` as soon as `signal` aborts. The work keeps running, so it must
 * check the signal before it sends another request.
 *
 * @example
 * ```ts
 * await untilAborted(send(request), signal, () => abortedError("acme", { signal, outcome: "unknown" }));
 * ```
 */
export function untilAborted<Result>(
  work: Promise<Result>,
  signal: AbortSignal | undefined,
  createError: () => Error,
): Promise<Result> {
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const onAbort = (): void => reject(createError());
    if (signal.aborted) onAbort();
    else signal.addEventListener("abort", onAbort, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener("abort", onAbort));
  });
}
