/** Calls `listener` once when the signal aborts, or immediately if it has already aborted. */
export function onAbort(signal: AbortSignal, listener: () => void): void {
  if (signal.aborted) listener();
  else signal.addEventListener("abort", listener, { once: true });
}
