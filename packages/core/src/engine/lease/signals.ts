/**
 * Makes `aborted`, `reason` and `throwIfAborted()` call `check` first. Timers do not fire during synchronous work, so a
 * plain signal would still report a lease as held after its deadline.
 */
export function checkOnRead(signal: AbortSignal, check: () => unknown): AbortSignal {
  const prototype: AbortSignal = Object.getPrototypeOf(signal);
  const checked = (key: "aborted" | "reason"): PropertyDescriptor => ({
    configurable: true,
    get: () => {
      check();
      return Reflect.get(prototype, key, signal);
    },
  });
  const throwIfAborted = (): void => {
    if (signal.aborted) throw signal.reason;
  };
  return Object.defineProperties(signal, {
    aborted: checked("aborted"),
    reason: checked("reason"),
    throwIfAborted: { configurable: true, writable: true, value: throwIfAborted },
  });
}
