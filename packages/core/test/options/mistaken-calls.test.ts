import { EventEmitter, once } from "node:events";
import { describe, expect, test } from "vitest";
import { createLocks, memory, within } from "../../src/index.ts";

const work = () => {};

/** Calls a method as untyped JavaScript would. */
function call(method: string, ...args: unknown[]): Promise<unknown> {
  const locks = createLocks({ provider: memory() });
  return Reflect.apply(Reflect.get(locks, method), locks, args);
}

describe("createLocks names the correct call", () => {
  const client = new EventEmitter();

  test.each([
    ["a provider as the options", memory(), "createLocks({ provider: memory() })"],
    ["a client as the options", client, "createLocks({ provider: redis({ client }) })"],
    ["a client as the provider", { provider: client }, "provider: redis({ client })"],
    ["a URL as the provider", { provider: "memory:" }, "use connectLocks"],
    ["a promise as the provider", { provider: Promise.resolve(memory()) }, "await it"],
    ["a misspelled option", { provider: memory(), watiMs: 1 }, "did you mean waitMs?"],
  ])("for %s", (_mistake, options, advice) => {
    expect(() => createLocks(options as never)).toThrow(TypeError);
    expect(() => createLocks(options as never)).toThrow(advice);
  });
});

describe.each(["using", "tryUsing", "usingAll", "once", "lead"])("%s", (method) => {
  const name = method === "usingAll" ? ["a"] : "a";

  test("explains its signature if the TTL comes before the callback", async () => {
    await expect(call(method, name, 5_000, work)).rejects.toThrow("(name, work, options)");
  });

  test("reports that the work has started if it receives a promise", async () => {
    const calling = call(method, name, Promise.resolve());
    await expect(calling).rejects.toThrow(TypeError);
    await expect(calling).rejects.toThrow("already started without the lock, so pass () => work()");
  });

  test("suggests reentrant for a misspelling of it", async () => {
    const options = { reentrent: true, ...(method === "once" && { everyMs: 60_000 }) };
    await expect(call(method, name, work, options)).rejects.toThrow(
      /did you mean reentrant\?.*valid options: .*reentrant/,
    );
  });
});

test.each([
  ["using", [["a", "b"], work], "use usingAll"],
  ["using", [["a"], 5_000, work], "use usingAll"],
  ["acquire", [["a", "b"]], "acquireAll"],
  ["using", ["a", work, { timeout: 5_000 }], "did you mean waitMs?"],
  ["acquire", ["a", { retryCount: 3 }], "did you mean waitMs?"],
  ["using", ["a", work, { ifAvailable: true }], "use tryUsing"],
  ["acquire", ["a", 5_000], "{ ttlMs }"],
  ["acquire", ["a", { reentrant: true }], "reentrant (only for calls with a callback)"],
])("%s(%j) rejects with advice", async (method, args, advice) => {
  await expect(call(method, ...args)).rejects.toThrow(advice);
});

test("within reports that the work has started if it receives a promise", async () => {
  await using lease = await createLocks({ provider: memory() }).acquire("a");
  await expect(within(lease, Promise.resolve() as never)).rejects.toThrow("already started");
});

test("a call after close() names the LockManager", async () => {
  const locks = createLocks({ provider: memory() });
  await locks.close();
  await expect(locks.acquire("a")).rejects.toThrow("this LockManager has been closed");
});

test("the error of close() distinguishes interrupted work from a call that never started", async () => {
  const locks = createLocks({ provider: memory() });
  const progress = new EventEmitter();
  const started = once(progress, "started");
  const running = locks.using("a", async ({ signal }) => {
    progress.emit("started");
    await once(signal, "abort");
    signal.throwIfAborted();
  });
  await started;
  const errors = Promise.all(
    [running, locks.using("a", work)].map((each) => each.catch((error) => error)),
  );
  await locks.close();
  const closed = { code: "PROVIDER_CLOSED", outcome: "not-applied", why: "closed", lockName: "a" };
  expect(await errors).toMatchObject([
    { ...closed, message: expect.stringMatching(/was interrupted.*side effects/) },
    { ...closed, message: "this LockManager has been closed" },
  ]);
});

describe.each([
  ["AbortSignal", AbortSignal.abort()],
  ["Date", new Date()],
  ["Temporal.Duration", Reflect.get(globalThis, "Temporal").Duration.from({ minutes: 5 })],
  ["Promise", Promise.resolve({ waitMs: 0 })],
  ["Map", new Map([["waitMs", 0]])],
])("an instance of %s in the place of the options", (type, options) => {
  test.each([
    ["using", ["a", work]],
    ["usingAll", [["a", "b"], work]],
    ["lead", ["a", work]],
    ["tryAcquire", ["a"]],
    ["whenIdle", []],
    ["close", []],
  ])("is refused by %s", async (method, args) => {
    const calling = (async () => await call(method, ...args, options))();
    await expect(calling).rejects.toThrow(TypeError);
    await expect(calling).rejects.toThrow(`not an instance of ${type}`);
  });
});

test("the options can be an instance of the caller's class, or an AbortController", async () => {
  class Options {
    readonly [Symbol.toStringTag] = "Options";
    get ttlMs(): number {
      return 5_000;
    }
  }
  await using locks = createLocks({ provider: memory() });
  expect(await locks.using("a", (lease) => lease.ttlMs, new Options())).toBe(5_000);
  const controller = new AbortController();
  controller.abort();
  await expect(locks.using("a", work, controller)).rejects.toMatchObject({ code: "ABORTED" });
});
