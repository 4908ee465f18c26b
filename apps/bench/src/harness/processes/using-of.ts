import type { LockClient } from "@holdfast/backends/bench/strategy";

/** Returns the client's `using`, or the equivalent for a library that has no callback API. */
export function usingOf(client: LockClient): NonNullable<LockClient["using"]> {
  return (
    client.using ??
    (async (name, work, options) => {
      const holding = await client.acquire(name, options);
      await work();
      await client.release(name, holding);
    })
  );
}
