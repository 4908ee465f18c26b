import type { Locks } from "../../api/locks.ts";
import type { AcquireOptions } from "../../api/locks-options.ts";
import type { LockRequests } from "../calls/lock-requests.ts";
import type { NameRequest } from "../waiting/speculation.ts";

type Acquiring = Pick<Locks, "acquire">;

interface DirectRoute {
  readonly acquire: Locks["acquire"];
  readonly requests: () => LockRequests | undefined;
}

/** Keyed by identity, so that a proxy or a copy of the object does not inherit the route. */
const routes = new WeakMap<Acquiring, DirectRoute>();

/** Lets sets bypass `locks.acquire` for as long as it is the given function, that is, unless it is instrumented. */
export function requestSetsDirectly(
  locks: Acquiring,
  acquire: Locks["acquire"],
  requests: () => LockRequests | undefined,
): void {
  routes.set(locks, { acquire, requests });
}

/**
 * Declares that `acquire`, the method of `wrapper`, only forwards its arguments to `inner`. `acquireAll(wrapper)` and
 * `usingAll(wrapper)` then skip the wrapper and request free names together, unless the method has been replaced.
 *
 * @example
 * ```ts
 * forwardSets(wrapper, wrapper.acquire, inner);
 * ```
 */
export function forwardSets(
  wrapper: Pick<Locks, "acquire">,
  acquire: Locks["acquire"],
  inner: Pick<Locks, "acquire">,
): void {
  requestSetsDirectly(wrapper, acquire, () => directRequests(inner));
}

/** Requests the first name, and the following names too if no wrapper or instrumentation is in the way. */
export function requestNames(
  locks: Acquiring,
  names: readonly string[],
  options: AcquireOptions,
): readonly NameRequest[] {
  const direct = directRequests(locks);
  if (direct !== undefined) return direct.acquireTogether(names, options);
  return names.slice(0, 1).map((name) => ({ name, lease: locks.acquire(name, options) }));
}

function directRequests(locks: Acquiring): LockRequests | undefined {
  const route = routes.get(locks);
  return route?.acquire === locks.acquire ? route?.requests() : undefined;
}
