/** A user's wrappers and instrumentation around real locks. The released functions must go through them. */
import assert from "node:assert/strict";
import {
  type AcquireOptions,
  acquireAll,
  connectLocks,
  createLocks,
  extend,
  type Lease,
  type Locks,
  lead,
  listLocks,
  memory,
  once,
  usingAll,
} from "holdfast";

const seen: string[] = [];

function wrapLease(lease: Lease): Lease {
  return {
    name: lease.name,
    fencingToken: lease.fencingToken,
    ttlMs: lease.ttlMs,
    signal: lease.signal,
    get validForMs() {
      return lease.validForMs;
    },
    assertValid: () => lease.assertValid(),
    renew: () => lease.renew(),
    release: () => lease.release(),
    detach: () => lease.detach(),
    [Symbol.asyncDispose]: () => lease[Symbol.asyncDispose](),
  };
}

function recording(locks: Locks): Locks["acquire"] {
  const acquire = locks.acquire.bind(locks);
  return (name, options) => {
    seen.push(name);
    return acquire(name, options);
  };
}

function forwarding(locks: Locks): Locks {
  return {
    capabilities: locks.capabilities,
    acquire: recording(locks),
    tryAcquire: (name, options) => locks.tryAcquire(name, options),
    using: (name, work, options) => locks.using(name, work, options),
    inspect: (name) => locks.inspect(name),
    breakLock: (name, target) => locks.breakLock(name, target),
    adopt: (ticket) => locks.adopt(ticket),
    ping: () => locks.ping(),
    close: (options) => locks.close(options),
    [Symbol.asyncDispose]: () => locks[Symbol.asyncDispose](),
  };
}

const WRAPPERS: Record<string, (locks: Locks) => Locks> = {
  "an object literal": forwarding,
  "a wrapper of leases": (locks) => {
    const acquire = recording(locks);
    return {
      ...forwarding(locks),
      acquire: async (name, options) => wrapLease(await acquire(name, { ...options })),
    };
  },
  "a proxy": (locks) =>
    new Proxy(locks, {
      get(target, key) {
        const value: unknown = key === "acquire" ? recording(target) : Reflect.get(target, key);
        return typeof value === "function" ? value.bind(target) : value;
      },
    }),
  "a replaced method": (locks) => Object.assign(locks, { acquire: recording(locks) }),
};

const OPENERS: readonly (() => Promise<Locks>)[] = [
  async () => createLocks({ provider: memory() }),
  () => connectLocks("memory:"),
];

for (const open of OPENERS) {
  for (const [kind, wrap] of Object.entries(WRAPPERS)) {
    await using locks = wrap(await open());
    seen.length = 0;
    const nested = () => usingAll(locks, ["a"], () => "nested", { reentrant: true, waitMs: 0 });
    assert.equal(await usingAll(locks, ["b", "a"], nested, { reentrant: true }), "nested", kind);
    assert.ok((await lead(locks, "leader", (lease) => extend(lease, 60_000))) > 50_000, kind);
    assert.deepEqual(seen, ["a", "b", "a", "leader"], kind);

    const job = () => once(locks, `job of ${kind}`, () => 1, { everyMs: 60_000 });
    assert.deepEqual([await job(), await job()], [{ ran: true, value: 1 }, { ran: false }], kind);
  }

  // Instrumentation that patches the prototype applies to existing and to later instances.
  await using earlier = await open();
  const prototype: Locks = Object.getPrototypeOf(earlier);
  const { acquire } = prototype;
  prototype.acquire = function (this: Locks, name: string, options?: AcquireOptions) {
    seen.push(name);
    return acquire.call(this, name, options);
  };
  await using later = await open();
  seen.length = 0;
  for (const locks of [earlier, later]) await (await acquireAll(locks, ["a", "b"])).release();
  assert.deepEqual(seen, ["a", "b", "a", "b"]);
  prototype.acquire = acquire;
}

// Helpers that a user added to the objects keep their meaning, and calling the functions from them does not recurse.
for (const base of [createLocks({ provider: memory() }), await connectLocks("memory:")]) {
  await using locks = Object.assign(base, {
    acquireAll: (...names: string[]) => acquireAll(base, names),
    once: (name: string) => once(base, name, () => name, { everyMs: 1_000 }),
    list: (prefix: string) => listLocks(base, { prefix }),
  });
  await using set = await locks.acquireAll("own/a", "own/b");
  const names: string[] = [];
  for await (const { name } of locks.list("own/")) names.push(name);
  assert.deepEqual(names.sort(), ["own/a", "own/b"]);
  assert.deepEqual(await locks.once("own job"), { ran: true, value: "own job" });
  for (const lease of set.leases) {
    const inSeconds = Object.assign(lease, { extend: (s: number) => extend(lease, s * 1_000) });
    assert.ok((await inSeconds.extend(60)) > 50_000);
  }
}
