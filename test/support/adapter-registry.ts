/**
 * `connectLocks` prefers the adapter that the process imported last. Test files share processes, so that could be
 * another file's mocked or released copy. Each file therefore starts with an empty registry.
 */
const adapters: Map<string, unknown> | undefined = Reflect.get(
  globalThis,
  Symbol.for("holdfast.adapters"),
);
adapters?.clear();
