const CHECKED = Symbol("checked");

interface CheckedSignal {
  /** A getter's `this` can be a proxy of the signal, or an object that inherits from it. */
  readonly [CHECKED]: { readonly signal: AbortSignal; readonly check: () => unknown };
}

/** All signals share the accessors, because accessors of its own would give each signal a new hidden class. */
const ABORTED = checkedAccessor("aborted");
const REASON = checkedAccessor("reason");

/**
 * Makes `aborted`, `reason` and `throwIfAborted()` call `check` first. Timers do not fire during synchronous work, so a
 * plain signal would still report a lease as held after its deadline.
 *
 * The signal keeps its prototype and its enumerable properties, so that assertions treat it like any other signal.
 */
export function checkOnRead(signal: AbortSignal, check: () => unknown): AbortSignal {
  // A polyfill stores its state in this property, which a getter would replace.
  if (Object.hasOwn(signal, "aborted")) return signal;
  // Separate calls are faster than `Object.defineProperties`. A proxy may replace only configurable properties.
  Object.defineProperty(signal, CHECKED, { configurable: true, value: { signal, check } });
  Object.defineProperty(signal, "aborted", ABORTED);
  Object.defineProperty(signal, "reason", REASON);
  // A data property can be mocked, and a bound function works after destructuring.
  const method = { configurable: true, writable: true, value: throwIfAborted.bind(signal) };
  return Object.defineProperty(signal, "throwIfAborted", method);
}

function checkedAccessor(key: "aborted" | "reason"): PropertyDescriptor {
  return {
    configurable: true,
    get(this: CheckedSignal) {
      const { signal, check } = this[CHECKED];
      check();
      return Reflect.get(Object.getPrototypeOf(signal), key, signal);
    },
  };
}

function throwIfAborted(this: AbortSignal): void {
  if (this.aborted) throw this.reason;
}
