interface Subscription {
  readonly callbacks: Set<() => void>;
  readonly notify: () => void;
}

const subscriptions = new WeakMap<AbortSignal, Subscription>();

/**
 * Calls `callback` when the signal aborts, and returns a function that unsubscribes. All callbacks of a signal share
 * one listener, because one signal may cover many waits and Node.js warns above ten listeners.
 */
export function onAbort(signal: AbortSignal, callback: () => void): () => void {
  const subscription = subscriptions.get(signal) ?? listen(signal);
  const { callbacks, notify } = subscription;
  callbacks.add(callback);
  return () => {
    if (!callbacks.delete(callback) || callbacks.size > 0) return;
    signal.removeEventListener("abort", notify);
    subscriptions.delete(signal);
  };
}

function listen(signal: AbortSignal): Subscription {
  const callbacks = new Set<() => void>();
  const notify = (): void => {
    subscriptions.delete(signal);
    for (const callback of callbacks) callback();
  };
  const subscription = { callbacks, notify };
  subscriptions.set(signal, subscription);
  signal.addEventListener("abort", notify, { once: true });
  return subscription;
}
