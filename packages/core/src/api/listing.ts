import type { LockHolder, LockState } from "../provider/provider.ts";

/** Options for `list`. */
export interface ListOptions {
  /** Lists only names that start with this text. It is not a pattern. Default: all names. */
  readonly prefix?: string | undefined;
  /** With a prefix, also lists the locks whose name is unknown (`isHashed`), since they may match. Default: `false`. */
  readonly includeUnnamed?: boolean | undefined;
}

/** A held lock, as `list` yields it. */
export interface ListedLock extends LockState {
  /** `shared` for read locks and semaphores. */
  readonly mode: "exclusive" | "shared";
  /** The current holders, oldest first. An exclusive lock has one. */
  readonly holders: readonly LockHolder[];
}
