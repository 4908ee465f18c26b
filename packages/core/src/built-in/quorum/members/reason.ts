import { LockError } from "../../../api/lock-error.ts";

/** Formats a member's error for a vote. Foreign errors are hidden, as they may contain secrets. */
export function reasonOf(error: unknown): string {
  return LockError.is(error) ? `${error.code}: ${error.message}` : "no valid response";
}
