import { LockError } from "@holdfast/core";
import { faultError } from "@holdfast/core/provider";
import type { HeldLock } from "../locks/held-lock.ts";
import type { PostgresFault } from "../protocol/classify-error.ts";

/** The outcome is `not-applied` if nothing was sent or the server reported the failure, and otherwise `unknown`. */
export function waitFault(
  { name: lockName }: HeldLock,
  fault: PostgresFault,
  isSent = true,
): LockError {
  const isKnown = !isSent || fault.isAnswer || fault.isEnd;
  const outcome = isKnown ? "not-applied" : "unknown";
  return faultError("postgres", fault, { lockName, outcome });
}

export function starvedError({ name: lockName }: HeldLock): LockError {
  const message =
    "postgres: the lock keeps passing to other waiters, and no connection is free to join their queue; " +
    "raise connectionCountMax, because each lock that was waited for keeps a connection until its release";
  return new LockError("LIMIT_EXCEEDED", message, { lockName, why: "starved" });
}
