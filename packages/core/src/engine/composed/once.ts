import type { Lease } from "../../api/lease.ts";
import type { Locks } from "../../api/locks.ts";
import type { OnceOptions, OnceResult } from "../../api/single-attempts.ts";
import { checkBoolean, checkFunction } from "../../support/validation.ts";
import { unwrap } from "../lease/unwrap.ts";
import { withContext } from "../options/call-context.ts";
import { checkHoldMs } from "../options/settings.ts";
import { runLocked, throwIfLostAtRelease } from "./run-locked.ts";

/**
 * `locks.once` as a function, for a wrapper or mock that implements only `Locks`.
 *
 * @example
 * ```ts
 * const { ran } = await once(wrapper, "report", sendReport, { everyMs: 50_000 });
 * ```
 * @throws As `locks.once` does.
 */
export async function once<Token extends bigint | undefined, Result>(
  locks: Locks<Token>,
  name: string,
  work: (lease: Lease<Token>) => Result | PromiseLike<Result>,
  { everyMs, reentrant = false, ...options }: OnceOptions,
): Promise<OnceResult<Result>> {
  checkFunction(work, "work");
  checkBoolean(reentrant, "reentrant");
  checkHoldMs(everyMs, "everyMs", locks.capabilities);
  const context = { isReentrant: reentrant, isScheduledJob: true };
  const jobOptions = withContext({ ...options, minHoldMs: everyMs }, context);
  const lease = await locks.tryAcquire(name, jobOptions);
  if (lease === undefined) return { ran: false };
  let value: Result;
  try {
    value = await runLocked([lease], () => work(lease), reentrant);
  } catch (error) {
    unwrap(lease)?.cancelMinHold();
    throw error;
  } finally {
    await lease.release();
  }
  throwIfLostAtRelease([lease], value);
  return { ran: true, value };
}
