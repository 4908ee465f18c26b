import { type LockClient, NO_ABILITIES, type Strategy } from "../bench/strategy.ts";

type Done = () => void;

/**
 * The async-lock package. `using` runs a function under the lock, as its documentation shows. `acquire` uses the `done`
 * callback, so that the scenario decides when to release.
 */
export const asyncLock: Strategy = {
  id: "async-lock",
  about: "package async-lock, inside one process",
  isPeer: true,
  backend: "process",
  abilities: { ...NO_ABILITIES, waitsWithoutPolling: true, fairness: true },
  comparedWith: [],
  waits: true,
  packageName: "async-lock",
  async open({ waitMs = 0 }): Promise<LockClient<Done>> {
    const { default: AsyncLock } = await import("async-lock");
    const lock = new AsyncLock({ maxPending: Number.POSITIVE_INFINITY, timeout: waitMs });
    return {
      acquire: (name) =>
        new Promise((resolve, reject) => {
          lock.acquire(
            name,
            (done) => resolve(() => done()),
            (error) => {
              if (error) reject(error);
            },
          );
        }),
      release: (_name, done) => {
        done();
        return undefined;
      },
      using: (name, work) => lock.acquire(name, work),
      close: async () => {},
    };
  },
};
