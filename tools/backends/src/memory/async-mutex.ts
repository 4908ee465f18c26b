import type { MutexInterface } from "async-mutex";
import { type LockClient, NO_ABILITIES, type Strategy } from "../bench/strategy.ts";

/** The async-mutex package. It has no named locks, so this keeps one mutex per name while it is in use. */
export const asyncMutex: Strategy = {
  id: "async-mutex",
  about: "package async-mutex, one Mutex per name, inside one process",
  isPeer: true,
  backend: "process",
  abilities: { ...NO_ABILITIES, waitsWithoutPolling: true, fairness: true },
  comparedWith: [],
  waits: true,
  packageName: "async-mutex",
  async open({ waitMs }): Promise<LockClient<MutexInterface.Releaser>> {
    const { Mutex, withTimeout } = await import("async-mutex");
    const mutexes = new Map<string, MutexInterface>();
    const mutexOf = (name: string): MutexInterface => {
      const known = mutexes.get(name);
      if (known !== undefined) return known;
      const created = waitMs === undefined ? new Mutex() : withTimeout(new Mutex(), waitMs);
      mutexes.set(name, created);
      return created;
    };
    const forgetIfFree = (name: string): void => {
      if (mutexes.get(name)?.isLocked() === false) mutexes.delete(name);
    };
    return {
      acquire: (name) => mutexOf(name).acquire(),
      release: (name, releaseMutex) => {
        releaseMutex();
        forgetIfFree(name);
        return undefined;
      },
      async using(name, work) {
        await mutexOf(name).runExclusive(work);
        forgetIfFree(name);
      },
      close: async () => mutexes.clear(),
    };
  },
};
