import { expect, test } from "vitest";
import {
  type AcquireOptions,
  bridge,
  createLocks,
  type LockProvider,
  memory,
  withPrefix,
} from "../../src/index.ts";

type Wrap = (provider: LockProvider) => LockProvider;

/** Waits for a held lock until the call fails. Returns whether its error arrives in a later task than its withdrawal. */
async function isErrorDelayed(
  defersWrites: boolean,
  options: AcquireOptions,
  wrap: Wrap = (provider) => provider,
): Promise<boolean> {
  const inner = memory() as Required<LockProvider>;
  const enqueue = inner.enqueue.bind(inner);
  let isDelayed = false;
  const markDelayed = (): void => {
    isDelayed = true;
  };
  // A tick that a microtask schedules runs after all other microtasks.
  const onLeft = (): void => queueMicrotask(() => process.nextTick(markDelayed));
  const overrides: Pick<LockProvider, "capabilities" | "enqueue"> = {
    capabilities: { ...inner.capabilities, defersWrites },
    enqueue(request) {
      request.signal.addEventListener("abort", onLeft);
      return enqueue(request);
    },
  };
  const provider = wrap(Object.assign(inner, overrides));
  await using holder = createLocks({ provider });
  await using waiter = createLocks({ provider });
  await using _lease = await holder.acquire("a");
  await expect(waiter.acquire("a", options)).rejects.toMatchObject({ outcome: "unknown" });
  return isDelayed;
}

test.each<[string, Wrap]>([
  ["a provider", (provider) => provider],
  ["a prefix on a provider", (provider) => withPrefix(provider, "tenant:")],
  ["a bridge from a provider", (from) => bridge({ from, to: memory(), id: "move" })],
])("G-09 with %s that defers writes, a timeout waits for the driver", async (_, wrap) => {
  expect(await isErrorDelayed(true, { waitMs: 200 }, wrap)).toBe(true);
});

test("with other providers, a timeout rejects at once", async () => {
  expect(await isErrorDelayed(false, { waitMs: 200 })).toBe(false);
});

test("an abort rejects at once, even if the provider defers writes", async () => {
  expect(await isErrorDelayed(true, { signal: AbortSignal.timeout(200) })).toBe(false);
});
