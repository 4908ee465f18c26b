import { randomUUID } from "node:crypto";
import { createRequire } from "node:module";
import path from "node:path";
import type { LockManager, ManagedLease } from "../../packages/core/dist/index.js";
import type * as Postgres from "../../packages/postgres/dist/index.js";
import { until } from "../../tools/test-servers/dist/index.js";
import type { Api } from "../api/subject.ts";
import type { Observations } from "./comparison.ts";
import type { Installations, Version } from "./installations.ts";

/** Long enough for a loaded machine. An outage is reported soon, because its requests fail at once. */
const OPTIONS = { ttlMs: 60_000, waitMs: 50_000, unavailableMs: 300 };

/** One version's connection to a backend. */
export interface Client {
  readonly locks: LockManager;
  readonly url: string;
  load<Module>(name: string): Module;
}

export type Calls = Readonly<Record<string, (client: Client, name: string) => Promise<unknown>>>;

interface PgClient {
  connect(): Promise<void>;
  query(text: string, values?: unknown[]): ReturnType<Postgres.TransactionClient["query"]>;
  end(): Promise<void>;
}

interface Naming {
  readonly nameFor?: (title: string) => string | Promise<string>;
  readonly suffix?: string;
}

/** Keeps a lock for a whole comparison, without requests in the background. */
export const UNRENEWED = { renew: false, ttlMs: 600_000 };
const OWNER = "checkout";

const work = () => "done";
export const granted = async (lease: AsyncDisposable | undefined) => {
  await lease?.[Symbol.asyncDispose]();
  return lease === undefined ? "refused" : "granted";
};

const isValid = ({ validForMs }: { validForMs: number }) => validForMs > 0;

/** The calls that never wait for a holder. */
export const SINGLE_CALLS: Calls = {
  tryAcquire: ({ locks }, name) => locks.tryAcquire(name).then(granted),
  "tryAcquire of a read lock": ({ locks }, name) =>
    locks.tryAcquire(name, { shared: true }).then(granted),
  "tryAcquire of a permit": ({ locks }, name) =>
    locks.tryAcquire(name, { atMost: 2 }).then(granted),
  tryUsing: ({ locks }, name) => locks.tryUsing(name, work),
  once: ({ locks }, name) => locks.once(name, work, { everyMs: 2_000 }),
  "acquire with waitMs 0": ({ locks }, name) => locks.acquire(name, { waitMs: 0 }).then(granted),
  "usingAll with waitMs 0": ({ locks }, name) =>
    locks.usingAll([name, `${name}+`], work, { waitMs: 0 }),
  "acquireAll with waitMs 0": ({ locks }, name) =>
    locks.acquireAll([name, `${name}+`], { waitMs: 0 }).then(granted),
  "owned tryAcquire": async ({ locks }, name) =>
    (await locks.owned(name, OWNER).tryAcquire()) === undefined ? "refused" : "granted",
  "owned acquire with waitMs 0": async ({ locks }, name) =>
    isValid(await locks.owned(name, OWNER).acquire({ waitMs: 0 })),
  "owned extend": async ({ locks }, name) => isValid(await locks.owned(name, OWNER).extend(60_000)),
  "owned release": async ({ locks }, name) => await locks.owned(name, OWNER).release(),
  inspect: async ({ locks }, name) => ({ held: (await locks.inspect(name)).held }),
  list: async ({ locks }, name) => {
    let count = 0;
    for await (const lock of locks.list({ prefix: name })) if (lock.name === name) count += 1;
    return count;
  },
};

export const WAITING_CALLS: Calls = {
  acquire: ({ locks }, name) => locks.acquire(name).then(granted),
  using: ({ locks }, name) => locks.using(name, work),
  usingAll: ({ locks }, name) => locks.usingAll([name, `${name}+`], work),
  "owned acquire": async ({ locks }, name) => isValid(await locks.owned(name, OWNER).acquire()),
};

export const SINGLE_TRANSACTION_CALLS: Calls = {
  tryWithTransactionLock: (client, name) =>
    inTransaction(client, (module, trx) => module.tryWithTransactionLock(trx, name, work)),
  ...Object.fromEntries(
    [{ waitMs: 0 }, { waitMs: 50 }, { waitMs: 0, shared: true }].map((options) => [
      `withTransactionLock with ${JSON.stringify(options)}`,
      (client, name) =>
        inTransaction(client, (module, trx) =>
          module.withTransactionLock(trx, name, work, options),
        ),
    ]),
  ),
};

export const WAITING_TRANSACTION_CALLS: Calls = {
  withTransactionLock: (client, name) =>
    inTransaction(client, (module, trx) => module.withTransactionLock(trx, name, work)),
};

/** The first statement begins the transaction, so that Holdfast receives the error of an unreachable server. */
async function inTransaction(
  { url, load }: Client,
  call: (module: typeof Postgres, trx: Postgres.TransactionClient) => Promise<unknown>,
): Promise<unknown> {
  const pg = new (load<{ Client: new (url: string) => PgClient }>("pg").Client)(url);
  let begun: Promise<unknown> | undefined;
  const query = async (text: string, values: unknown[]) => {
    begun ??= pg.connect().then(() => pg.query("BEGIN"));
    await begun;
    return await pg.query(text, values);
  };
  try {
    return await call(load("holdfast/postgres"), { query });
  } finally {
    await pg.end();
  }
}

/** Acquires a lease for each call that its holder can make later. With `awaitsLoss`, the call follows the lease's loss. */
export async function prepareLeaseCalls({ locks }: Client, awaitsLoss = false): Promise<Calls> {
  const prepare = async (call: (lease: ManagedLease) => Promise<unknown>) => {
    const lease = await locks.acquire(randomUUID(), UNRENEWED);
    return async () => {
      if (awaitsLoss) await until("the lease is lost", () => lease.signal.aborted);
      return await call(lease);
    };
  };
  return {
    renew: await prepare(async (lease) => (await lease.renew()) > 0),
    extend: await prepare(async (lease) => (await lease.extend(UNRENEWED.ttlMs)) > 0),
    release: await prepare((lease) => lease.release()),
  };
}

/** Acquires a lock for each call with which another process can continue or end a hold. */
export async function prepareTakeoverCalls({ locks }: Client): Promise<Calls> {
  const hold = () => locks.acquire(randomUUID(), UNRENEWED);
  const ticket = hold().then((lease) => lease.detach());
  const broken = await Promise.all([hold(), outcomeOf(ticket)]).then(([{ name }]) => name);
  const calls: Record<string, Calls[string]> = {
    adopt: async ({ locks }) => isValid(await locks.adopt(await ticket)),
    "breakLock of a lease": ({ locks }) => locks.breakLock(broken, { any: true, force: true }),
  };
  for (const [title, call] of Object.entries(SINGLE_CALLS)) {
    if (!title.startsWith("owned ")) continue;
    const name = randomUUID();
    if ("owned" in locks && locks.capabilities.ownable) {
      await locks.owned(name, OWNER).acquire({ ttlMs: UNRENEWED.ttlMs });
    }
    calls[`${title} by the owner`] = (client) => call(client, name);
  }
  return calls;
}

/** `lead` outlasts an outage, and a break changes the lock for the next observer. */
export const HEALTHY_CALLS: Calls = {
  lead: ({ locks }, name) => locks.lead(name, work),
  breakLock: ({ locks }, name) => locks.breakLock(name, { any: true, force: true }),
  doctor: async ({ locks }) => (await locks.doctor()).some(({ severity }) => severity === "error"),
};

/** Loads a module of an installed version, such as `holdfast`, into this process. */
export function load<Module = Api>(
  installations: Installations,
  version: Version,
  name = "holdfast",
): Module {
  return createRequire(path.join(installations.folderOf(version), "program.js"))(name);
}

export async function connect(
  installations: Installations,
  version: Version,
  url: string,
): Promise<Client> {
  const cwd = installations.folderOf(version);
  const locks = await withOwnAdapters(installations, version).connectLocks(url, {
    ...OPTIONS,
    cwd,
  });
  return { locks, url, load: (name) => load(installations, version, name) };
}

/** Up to 0.4.0, `connectLocks` prefers the adapter that the process imported last, which may belong to another version. */
export function withOwnAdapters(installations: Installations, version: Version): Api {
  Reflect.get(globalThis, Symbol.for("holdfast.adapters"))?.clear();
  return load(installations, version);
}

/** The result of a call, or the code of its error. Messages may change between versions. */
export function outcomeOf(call: Promise<unknown>): Promise<unknown> {
  return call.catch(
    (error: Error & { code?: string }) => `rejects with ${error.code ?? error.name}`,
  );
}

/**
 * Makes the calls concurrently, each on the name that `nameFor` prepares. Titles end with `suffix`. If `client` is a
 * function, it opens a client for each call, so that the failure of one call does not affect the others.
 */
export async function observeCalls(
  client: Client | (() => Promise<Client>),
  calls: Calls,
  { nameFor = () => randomUUID(), suffix = "" }: Naming = {},
): Promise<Observations> {
  const entries = Object.entries(calls).map(async ([title, call]) => [
    title + suffix,
    await outcomeOf(
      call(typeof client === "function" ? await client() : client, await nameFor(title)),
    ),
  ]);
  return Object.fromEntries(await Promise.all(entries));
}
