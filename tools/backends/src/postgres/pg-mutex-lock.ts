import type { default as MutexLock } from "pg-mutex-lock";
import { requirePackage } from "../bench/require-package.ts";
import type { LockClient, Strategy, Target } from "../bench/strategy.ts";
import { requireUrl } from "../bench/strategy.ts";

/**
 * The pg-mutex-lock package. It uses one session for all locks and polls at a fixed 100 ms, by default for three
 * periods of 10 s. `ttlMs` is ignored, and holders are not notified if the session ends.
 */
export const pgMutexLock: Strategy = {
  id: "pg-mutex-lock",
  about: "package pg-mutex-lock 1.0 (no tuning options)",
  isPeer: true,
  backend: "postgres",
  abilities: {
    fencing: false,
    waitsWithoutPolling: false,
    lossSignal: false,
    renewal: true,
    fairness: false,
    quorum: false,
  },
  comparedWith: ["raw-pg"],
  waits: true,
  hazard: "ignores the URL's TLS settings and can send the password unencrypted",
  packageName: "pg-mutex-lock",
  open,
};

async function open(target: Target): Promise<LockClient<void>> {
  const { default: PGMutexLock } = requirePackage("pg-mutex-lock") as typeof MutexLock;
  const { hostname, port, username, password, pathname } = new URL(requireUrl(target));
  const locks = new PGMutexLock({
    database: {
      host: hostname,
      port: Number(port),
      user: decodeURIComponent(username),
      database: pathname.slice(1),
      // The package requires a password even if the server does not.
      password: decodeURIComponent(password) || "none",
    },
    ...(target.waitMs && { timeout: target.waitMs, retryCount: 1 }),
  });
  return {
    acquire: async (name) => {
      await locks.acquireLock(name);
    },
    release: (name) => locks.releaseLock(name),
    close: () => locks.end(),
  };
}
