import type { ManagedLease } from "../../api/lease.ts";
import type { UsingOptions } from "../../api/locks-options.ts";
import type { TryUsingOptions, TryUsingResult } from "../../api/single-attempts.ts";
import { NestedLease } from "../lease/nested-lease.ts";
import type { CoreLease } from "../lease/unwrap.ts";
import { checkWork } from "../options/check-arguments.ts";
import { CALLBACK_KEYS, NO_OPTIONS, resolveAcquireOptions } from "../options/settings.ts";
import type { LockRequests } from "../waiting/lock-requests.ts";
import { runLocked, type Work } from "./run-locked.ts";

export async function using<Result>(
  requests: LockRequests,
  name: string,
  work: Work<ManagedLease, Result>,
  options: UsingOptions = NO_OPTIONS,
): Promise<Result> {
  checkWork(work, name);
  const settings = resolveAcquireOptions(requests.settings, options, CALLBACK_KEYS);
  const requested = requests.acquire(name, settings);
  // A nested callback starts synchronously, like a direct function call.
  const lease = requested instanceof NestedLease ? requested : ((await requested) as CoreLease);
  return await runLocked(lease, [lease], work, settings);
}

export async function tryUsing<Result>(
  requests: LockRequests,
  name: string,
  work: Work<ManagedLease, Result>,
  options: TryUsingOptions = NO_OPTIONS,
): Promise<TryUsingResult<Result>> {
  checkWork(work, name);
  const settings = resolveAcquireOptions(requests.settings, options, CALLBACK_KEYS);
  const lease = await requests.acquire(name, settings, "try");
  if (lease === undefined) return { ran: false };
  return { ran: true, value: await runLocked(lease, [lease], work, settings) };
}
