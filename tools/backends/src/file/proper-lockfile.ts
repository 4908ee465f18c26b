import path from "node:path";
import type { LockOptions } from "proper-lockfile";
import {
  LEASE_TTL_MS,
  type LockClient,
  requireUrl,
  type Strategy,
  type Target,
} from "../bench/strategy.ts";

interface Held {
  readonly release: () => Promise<void>;
  listener: () => void;
}

type Retries = Exclude<LockOptions["retries"], number | undefined>;

/**
 * The proper-lockfile package, whose lock is a directory with a periodically updated mtime. It does not retry by
 * default, so this strategy uses ten retries with exponential backoff from 1 s. Tuned: unlimited retries every 2 to 4
 * ms.
 */
export const properLockfile: readonly Strategy[] = [
  strategy("proper-lockfile", "with 10 retries", { retries: 10 }),
  strategy("proper-lockfile-tuned", "tuned", {
    forever: true,
    retries: 1,
    factor: 1,
    minTimeout: 2,
    randomize: true,
  }),
];

function strategy(id: string, how: string, retries: Retries): Strategy {
  return {
    id,
    about: `package proper-lockfile 4.1, ${how}`,
    isPeer: true,
    backend: "file",
    abilities: {
      fencing: false,
      waitsWithoutPolling: false,
      lossSignal: true,
      renewal: true,
      fairness: false,
      quorum: false,
    },
    comparedWith: [],
    waits: true,
    packageName: "proper-lockfile",
    open: (target) => open(target, retries),
  };
}

async function open(target: Target, retries: Retries): Promise<LockClient<Held>> {
  const { lock } = await import("proper-lockfile");
  const folder = requireUrl(target);
  return {
    async acquire(name, { ttlMs = LEASE_TTL_MS } = {}) {
      let held: Held | undefined;
      const release = await lock(path.join(folder, encodeURIComponent(name)), {
        retries: { ...retries, ...(target.waitMs && { maxRetryTime: target.waitMs }) },
        stale: ttlMs,
        realpath: false,
        onCompromised: () => held?.listener(),
      });
      held = { release, listener: () => {} };
      return held;
    },
    release: (_name, { release }) => release(),
    onLost: (held, listener) => {
      held.listener = listener;
    },
    close: async () => {},
  };
}
