import type { Lease } from "../../api/lease.ts";
import type { Locks } from "../../api/locks.ts";
import type { TryAcquireOptions, UsingOptions } from "../../api/locks-options.ts";
import { checkBoolean, checkFunction, checkKeys } from "../../support/validation.ts";
import { withContext } from "../options/call-context.ts";
import { CALL_KEYS } from "../options/settings.ts";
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
