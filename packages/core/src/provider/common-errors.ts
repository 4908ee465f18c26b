import { LockError, type LockErrorOptions } from "../api/lock-error.ts";

type Details = Pick<LockErrorOptions, "lockName" | "outcome">;

/**
 * Returns the `ABORTED` error for a request whose signal was aborted. Its `cause` is the signal's reason. Pass the
 * outcome `unknown` if the request may have reached the server.
 *
 * @example
 * ```ts
 * if (signal?.aborted) throw abortedError("acme", { lockName: request.name, signal });
 * ```
 */
export function abortedError(
  backend: string,
  { lockName, outcome, signal }: Details & { readonly signal?: AbortSignal | undefined },
): LockError {
  const about = lockName === undefined ? "" : ` for lock ${JSON.stringify(lockName)}`;
  const message = `${backend}: the attempt${about} was aborted`;
  return new LockError("ABORTED", message, { lockName, outcome, cause: signal?.reason });
}

/**
 * Returns the `PROVIDER_CLOSED` error for a request to a disposed provider.
 *
 * @example
 * ```ts
 * if (isClosed) throw closedError("acme", { lockName: request.name });
 * ```
 */
export function closedError(backend: string, { lockName, outcome }: Details = {}): LockError {
  const message = `${backend}: the provider is closed`;
  return new LockError("PROVIDER_CLOSED", message, { lockName, outcome });
}
