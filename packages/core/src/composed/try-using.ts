import { withContext } from "../call-context.ts";
import type { Lease } from "../lease.ts";
import type { Locks } from "../locks.ts";
import type { TryAcquireOptions, UsingOptions } from "../locks-options.ts";
import { CALL_KEYS } from "../settings.ts";
import { checkBoolean, checkFunction, checkKeys } from "../validation.ts";
import { runAndRelease } from "./run-locked.ts";

/** Options for `tryUsing`. */
export interface TryUsingOptions extends TryAcquireOptions, Pick<UsingOptions, "reentrant"> {}

/** Whether the call ran its callback, and the callback's result if it did. */
export type TryUsingResult<Result> =
  | { readonly ran: true; readonly value: Result }
  | { readonly ran: false };

export async function tryUsing<Result>(
  locks: Pick<Locks, "tryAcquire">,
  name: string,
  work: (lease: Lease) => Result | PromiseLike<Result>,
  options: TryUsingOptions = {},
): Promise<TryUsingResult<Result>> {
  checkFunction(work, "work");
  checkKeys(options, "options", [...CALL_KEYS, "reentrant"]);
  const { reentrant = false, ...rest } = options;
  checkBoolean(reentrant, "reentrant");
  const lease = await locks.tryAcquire(name, withContext(rest, { isReentrant: reentrant }));
  if (lease === undefined) return { ran: false };
  return { ran: true, value: await runAndRelease(lease, () => work(lease), reentrant) };
}
