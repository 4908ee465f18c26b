import { LockError } from "../../api/lock-error.ts";

export function closedError(lockName: string | undefined): LockError {
  const message = "this LockManager has been closed";
  return new LockError("PROVIDER_CLOSED", message, { lockName, why: "closed" });
}

/** The abort reason of a lease. Unlike a call that rejects with {@link closedError}, its work has started. */
export function interruptedError(lockName: string): LockError {
  const message = `the work under lock ${JSON.stringify(lockName)} was interrupted because this LockManager has been closed; it may already have had side effects`;
  return new LockError("PROVIDER_CLOSED", message, { lockName, why: "closed" });
}
