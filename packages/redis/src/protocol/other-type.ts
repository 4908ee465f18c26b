import { reasonOf } from "./classify-error.ts";
import type { Keyspace } from "./keyspace.ts";

/** True if the error means that another library holds the lock in a key that is not a string, as Redisson does. */
export function isLockOfOtherType(keyspace: Keyspace, error: unknown): boolean {
  return keyspace.foreignPrefix !== undefined && reasonOf(error) === "WRONGTYPE";
}
