const { AsyncResource } = process.getBuiltinModule("node:async_hooks");

/** The descriptions of the symbols under which Node.js copies `AsyncLocalStorage` stores to a resource. */
const STORE_KEYS = ["kResourceStore", "context_frame"];

const root = new AsyncResource("holdfast");

// A framework may load this module during its first request, and no public API returns an empty context. On a runtime
// that keeps the stores elsewhere, the root keeps the context of the import.
for (const key of Object.getOwnPropertySymbols(root)) {
  if (STORE_KEYS.includes(key.description ?? "")) Reflect.set(root, key, undefined);
}

/**
 * Calls `work` synchronously outside the caller's async context, and returns its result. Timers, connections and
 * promises that `work` creates see no `AsyncLocalStorage` store, so they join neither a trace nor a reentrant lease. It
 * does not enable async hooks.
 *
 * Core already calls every provider method this way. Use it for shared work that starts elsewhere, such as in a
 * provider's constructor or in an event of the application's client.
 *
 * @example
 * ```ts
 * const heartbeat = withoutAsyncContext(() => setInterval(() => client.ping(), 1_000));
 * ```
 */
export function withoutAsyncContext<Result>(work: () => Result): Result {
  return root.runInAsyncScope(work);
}
