import { randomUUID } from "node:crypto";
import { createRequire } from "node:module";
import path from "node:path";
import type { LockManager } from "../../packages/core/dist/index.js";
import type { Api } from "../api/subject.ts";
import type { Observations } from "./comparison.ts";
import type { Installations, Version } from "./installations.ts";

/** Long enough for a loaded machine. An outage is reported soon, because its requests fail at once. */
const OPTIONS = { ttlMs: 60_000, waitMs: 50_000, unavailableMs: 300 };

type Call = (locks: LockManager, name: string) => Promise<unknown>;

interface Naming {
  readonly nameFor?: (title: string) => string | Promise<string>;
  readonly suffix?: string;
}

const work = () => "done";
export const granted = async (lease: AsyncDisposable | undefined) => {
  await lease?.[Symbol.asyncDispose]();
  return lease === undefined ? "refused" : "granted";
};

/** The calls that never wait for a holder. Every compared release has them. */
export const SINGLE_CALLS: Readonly<Record<string, Call>> = {
  tryAcquire: (locks, name) => locks.tryAcquire(name).then(granted),
  "tryAcquire of a read lock": (locks, name) =>
    locks.tryAcquire(name, { shared: true }).then(granted),
  "tryAcquire of a permit": (locks, name) => locks.tryAcquire(name, { atMost: 2 }).then(granted),
  tryUsing: (locks, name) => locks.tryUsing(name, work),
  once: (locks, name) => locks.once(name, work, { everyMs: 2_000 }),
  "acquire with waitMs 0": (locks, name) => locks.acquire(name, { waitMs: 0 }).then(granted),
  "usingAll with waitMs 0": (locks, name) =>
    locks.usingAll([name, `${name}+`], work, { waitMs: 0 }),
  inspect: async (locks, name) => ({ held: (await locks.inspect(name)).held }),
  list: async (locks, name) => {
    let count = 0;
    for await (const lock of locks.list({ prefix: name })) if (lock.name === name) count += 1;
    return count;
  },
};

export const WAITING_CALLS: Readonly<Record<string, Call>> = {
  acquire: (locks, name) => locks.acquire(name).then(granted),
  using: (locks, name) => locks.using(name, work),
  usingAll: (locks, name) => locks.usingAll([name, `${name}+`], work),
};

/** `lead` outlasts an outage, and a break changes the lock for the next observer. */
export const HEALTHY_CALLS: Readonly<Record<string, Call>> = {
  lead: (locks, name) => locks.lead(name, work),
  breakLock: (locks, name) => locks.breakLock(name, { any: true, force: true }),
};

/** Loads a module of an installed version, such as `holdfast`, into this process. */
export function load<Module = Api>(
  installations: Installations,
  version: Version,
  name = "holdfast",
): Module {
  return createRequire(path.join(installations.folderOf(version), "program.js"))(name);
}

export function connect(
  installations: Installations,
  version: Version,
  url: string,
): Promise<LockManager> {
  const cwd = installations.folderOf(version);
  // `connectLocks` prefers the adapter that the process imported last, which may belong to another version.
  Reflect.get(globalThis, Symbol.for("holdfast.adapters"))?.clear();
  return load(installations, version).connectLocks(url, { ...OPTIONS, cwd });
}

/** The result of a call, or the code of its error. Messages may change between versions. */
export function outcomeOf(call: Promise<unknown>): Promise<unknown> {
  return call.catch(
    (error: Error & { code?: string }) => `rejects with ${error.code ?? error.name}`,
  );
}

/**
 * Makes the calls concurrently, each on the name that `nameFor` prepares. Titles end with `suffix`. If `locks` is a
 * function, it opens a client for each call, so that the failure of one call does not affect the others.
 */
export async function observeCalls(
  locks: LockManager | (() => Promise<LockManager>),
  calls: Readonly<Record<string, Call>>,
  { nameFor = () => randomUUID(), suffix = "" }: Naming = {},
): Promise<Observations> {
  const entries = Object.entries(calls).map(async ([title, call]) => [
    title + suffix,
    await outcomeOf(
      call(typeof locks === "function" ? await locks() : locks, await nameFor(title)),
    ),
  ]);
  return Object.fromEntries(await Promise.all(entries));
}
