import { readdirSync, readFileSync, unlinkSync } from "node:fs";
import { LockError } from "../../api/lock-error.ts";
import { type Fault, faultError, permissionFault } from "../../provider/fault.ts";

const TRANSIENT: readonly string[] = ["ENOSPC", "EDQUOT", "EMFILE", "ENFILE", "EIO"];
/** Another process created or removed the entry first. */
const LOST_RACE: readonly string[] = ["ENOENT", "ENOTEMPTY", "EEXIST"];
/** Windows returns these while a file is being deleted, or is open in a program such as a virus scanner. */
const WINDOWS_BUSY: readonly string[] = ["EPERM", "EBUSY"];
/** Immediate attempts on a busy file. After that the error is transient, and core retries with backoff. */
const BUSY_ATTEMPTS_MAX = 10;

interface ErrorHandling {
  /** The error codes that yield the fallback value. Default: those of a lost race. */
  readonly codes?: readonly string[];
  /** Overrides the classification of all other errors. */
  readonly failure?: Fault["kind"] | undefined;
}

/** Lists a folder. A missing folder is treated as empty. */
export function filesIn(folder: string): readonly string[] {
  return orElse([], () => readdirSync(folder));
}

/** Reads optional information. Returns an empty string if the file is missing or unreadable. */
export function readOrEmpty(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}

/** Reads a file, or returns undefined if it is gone. Another user's file can be unreadable, and counts as empty. */
export function readIfPresent(file: string): string | undefined {
  const read = (): string => {
    try {
      return readFileSync(file, "utf8");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "EACCES") return "";
      throw error;
    }
  };
  return orElse(undefined, read);
}

/** Removes a file that is harmless if it stays. */
export function discard(file: string): void {
  try {
    retryWhileBusy(() => unlinkSync(file));
  } catch {
    // A later operation on this folder tries again.
  }
}

/** Runs a file operation. Returns false if it lost a race with another process. */
export function winsRace(operation: () => void, failure?: Fault["kind"]): boolean {
  const run = (): boolean => {
    operation();
    return true;
  };
  return orElse(false, run, { failure });
}

/** Runs a file operation. Returns `fallback` for expected error codes and converts other system errors to `LockError`. */
export function orElse<Value>(
  fallback: Value,
  operation: () => Value,
  { codes = LOST_RACE, failure }: ErrorHandling = {},
): Value {
  try {
    return retryWhileBusy(operation);
  } catch (error) {
    const { code: reason, message } = error as NodeJS.ErrnoException;
    if (reason === undefined || error instanceof LockError) throw error;
    if (codes.includes(reason)) return fallback;
    const kind = failure ?? (isBusy(error) || TRANSIENT.includes(reason) ? "passing" : "permanent");
    const text = message.replace(`${reason}: `, "");
    throw faultError("file", permissionFault(error) ?? { kind, reason, text });
  }
}

/** File operations work on paths, so their errors do not have the name of the lock yet. */
export function withLockName(error: unknown, lockName: string): unknown {
  return LockError.is(error) ? Object.assign(error, { lockName }) : error;
}

function retryWhileBusy<Value>(operation: () => Value): Value {
  for (let attempt = 1; attempt < BUSY_ATTEMPTS_MAX; attempt += 1) {
    try {
      return operation();
    } catch (error) {
      if (!isBusy(error)) throw error;
    }
  }
  return operation();
}

function isBusy(error: unknown): boolean {
  const { code = "" } = error as NodeJS.ErrnoException;
  return process.platform === "win32" && WINDOWS_BUSY.includes(code);
}
