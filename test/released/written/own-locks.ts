/** A user's own implementations and mocks of the released interfaces. They have only the released members. */
import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import {
  acquireAll,
  type ConnectedLocks,
  type connectLocks,
  createLocks,
  type Lease,
  type LeaseSet,
  type Locks,
  lead,
  memory,
  once,
  usingAll,
  within,
} from "holdfast";

const calls: string[] = [];

function unused(): never {
  throw new Error("the mock does not implement this method");
}

class FakeLease implements Lease<bigint> {
  readonly name: string;
  readonly fencingToken = 1n;
  readonly ttlMs = 1_000;
  readonly validForMs = 1_000;
  readonly signal = new AbortController().signal;
  readonly detach = unused;

  constructor(name: string) {
    this.name = name;
  }

  assertValid(): void {}

  async renew(): Promise<number> {
    return this.validForMs;
  }

  async release(): Promise<"released"> {
    calls.push(`release ${this.name}`);
    return "released";
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.release();
  }
}

/** Inherits an unrelated `once` from `EventEmitter`, and has its own `list`. */
class FakeLocks extends EventEmitter implements Locks<bigint> {
  readonly capabilities = memory().capabilities;
  readonly list: string[] = calls;
  readonly inspect = unused;
  readonly breakLock = unused;
  readonly adopt = unused;
  readonly ping = unused;

  async acquire(name: string): Promise<Lease<bigint>> {
    this.list.push(`acquire ${name}`);
    return new FakeLease(name);
  }

  tryAcquire(name: string): Promise<Lease<bigint>> {
    return this.acquire(name);
  }

  async using<Result>(name: string, work: (lease: Lease<bigint>) => Result | PromiseLike<Result>) {
    await using lease = await this.acquire(name);
    return await work(lease);
  }

  async close() {
    return { inDoubt: [] };
  }

  async [Symbol.asyncDispose](): Promise<void> {}
}

class FakeConnectedLocks extends FakeLocks implements ConnectedLocks<bigint> {
  backend(): Locks<bigint> {
    return new FakeLocks();
  }
}

// Mocking libraries derive the type of `mockReturnValue` and `mockResolvedValue` in this way.
const created: ReturnType<typeof createLocks> = new FakeLocks();
const connected: Awaited<ReturnType<typeof connectLocks>> = new FakeConnectedLocks();
const acquired: Awaited<ReturnType<typeof created.acquire>> = new FakeLease("a");
const set: Awaited<ReturnType<typeof acquireAll>> = {
  leases: [acquired],
  signal: acquired.signal,
  assertValid: () => {},
  release: async () => {},
  [Symbol.asyncDispose]: async () => {},
} satisfies LeaseSet;
assert.equal(await within(acquired, () => set.leases.length), 1);

for (const locks of [created, connected, connected.backend("other")]) {
  calls.length = 0;
  assert.equal(await usingAll(locks, ["b", "a"], ({ leases }) => leases[0]?.name), "b");
  assert.deepEqual(calls, ["acquire a", "acquire b", "release a", "release b"]);
  assert.deepEqual(await once(locks, "job", () => 1, { everyMs: 1_000 }), { ran: true, value: 1 });
  assert.equal(await lead(locks, "leader", ({ fencingToken }) => fencingToken), 1n);
}

// A set needs only `acquire`.
const minimal = await acquireAll({ acquire: async (name) => new FakeLease(name) }, ["a"]);
assert.equal(minimal.leases[0]?.fencingToken, 1n);

// Real locks and mocks are interchangeable, and the type of the token is still inferred.
const real = createLocks({ provider: memory() });
type TokenType<Of> = Of extends Locks<infer Token> ? Token : never;
const tokenOf = (lease: Lease<bigint>): TokenType<typeof real> => lease.fencingToken;
for (const locks of [real, new FakeLocks()]) {
  const token: bigint = await locks.using("a", tokenOf);
  const first = ({ leases }: LeaseSet<bigint>) => leases[0]?.fencingToken;
  assert.ok(token > 0n && (await usingAll(locks, ["a"], first)));
  await locks.close();
}
