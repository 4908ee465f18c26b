import type { default as AdvisoryLock } from "advisory-lock";
import { requirePackage } from "../bench/require-package.ts";
import type { LockClient, Strategy } from "../bench/strategy.ts";
import { requireUrl } from "../bench/strategy.ts";

type Unlock = () => Promise<void>;

/**
 * The advisory-lock package. Each lock has its own connection, waits in the server's queue, and lasts until released or
 * disconnected; `ttlMs` is ignored. There is no error listener, so a lost connection crashes the process.
 */
export const advisoryLock: Strategy = {
  id: "advisory-lock",
  about: "package advisory-lock 2.0 (no tuning options)",
  isPeer: true,
  backend: "postgres",
  abilities: {
    fencing: false,
    waitsWithoutPolling: true,
    lossSignal: false,
    renewal: true,
    fairness: true,
    quorum: false,
  },
  comparedWith: ["raw-pg"],
  waits: true,
  hazard: "opens a connection for each caller, which can use up the server's connections",
  packageName: "advisory-lock",
  async open(target): Promise<LockClient<Unlock>> {
    const { default: advisory } = requirePackage("advisory-lock") as typeof AdvisoryLock;
    const createMutex = advisory(requireUrl(target));
    return {
      acquire: (name) => createMutex(name).lock(),
      release: (_name, unlock) => unlock(),
      using: async (name, work) => void (await createMutex(name).withLock(work)),
      close: async () => {},
    };
  },
};
