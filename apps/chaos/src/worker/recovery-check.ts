import { setTimeout as sleep } from "node:timers/promises";
import type { SubjectClient } from "../subject.ts";

interface RecoveryCheckOptions {
  /** The clients that were running during the faults. */
  readonly clients: readonly SubjectClient[];
  /** Connects a new client, as a new process would. */
  readonly openClient: () => Promise<SubjectClient>;
  /** A prefix for lock names that no other process uses. */
  readonly prefix: string;
  readonly ttlMs: number;
  /** The documented recovery time. */
  readonly recoveryMs: number;
  /** Aborts when the process closes, which ends the check without a result. */
  readonly signal: AbortSignal;
}

/** The time that the servers have to become available to a new client. */
const NEW_CLIENT_MS_MAX = 60_000;
const RETRY_MS = 100;

/** Checks G-15: once a new client has acquired a lock, every running client must do so in time. Returns the failures. */
export async function checkRecovery(options: RecoveryCheckOptions): Promise<readonly string[]> {
  const { clients, openClient, prefix, recoveryMs, signal } = options;
  const newClient = await openClient();
  const newName = `${prefix}/new`;
  const newFailure = await acquireWithin(newClient, newName, {
    ...options,
    timeoutMs: NEW_CLIENT_MS_MAX,
  }).finally(() => newClient.close());
  const failures =
    newFailure === undefined
      ? await Promise.all(
          clients.map((client, index) =>
            acquireWithin(client, `${prefix}/${index}`, { ...options, timeoutMs: recoveryMs }),
          ),
        )
      : [newFailure];
  return signal.aborted ? [] : failures.filter((failure) => failure !== undefined);
}

/** Retries until the client has acquired and released the lock. Describes the last refusal after the timeout. */
async function acquireWithin(
  client: SubjectClient,
  name: string,
  options: RecoveryCheckOptions & { readonly timeoutMs: number },
): Promise<string | undefined> {
  const { ttlMs, timeoutMs } = options;
  const endMs = performance.now() + timeoutMs;
  let refusal = "";
  while (!options.signal.aborted && performance.now() < endMs) {
    const waitMs = Math.ceil(endMs - performance.now());
    const defaults = { method: "acquire", renew: true, kind: {}, signal: undefined } as const;
    const result = await client.acquire({ name, ttlMs, waitMs, ...defaults });
    if (!("refused" in result)) {
      await result.release();
      return undefined;
    }
    refusal = result.detail;
    await sleep(RETRY_MS);
  }
  return `${name} was not acquired within ${timeoutMs} ms: ${refusal}`;
}
