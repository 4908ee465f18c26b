import { LockError, type LockErrorCode, type LockErrorOptions } from "@holdfast/core";

/** Limits a chain of causes, which can be circular. */
const DEPTH_MAX = 8;

/** An error as plain data. Structured cloning would drop its class and its fields. */
export interface ErrorRecord {
  readonly name: string;
  readonly message: string;
  readonly code: string | number | undefined;
  readonly cause: ErrorRecord | undefined;
  /** The fields of a backend's fault, which is the cause of a `LockError`. */
  readonly fault: { readonly address?: string; readonly retryAfterMs?: number };
  /** Present for a `LockError`. */
  readonly details?: Pick<LockErrorOptions, "lockName" | "outcome" | "why" | "votes">;
}

/** Returns undefined for a value that is not an error. */
export function toErrorRecord(error: unknown, depth = 0): ErrorRecord | undefined {
  if (!(error instanceof Error) || depth >= DEPTH_MAX) return undefined;
  const { code, address, retryAfterMs } = error as Error & Record<string, unknown>;
  const record = {
    name: error.name,
    message: error.message,
    code: typeof code === "string" || typeof code === "number" ? code : undefined,
    cause: toErrorRecord(error.cause, depth + 1),
    fault: {
      ...(typeof address === "string" && { address }),
      ...(typeof retryAfterMs === "number" && { retryAfterMs }),
    },
  };
  if (!LockError.is(error)) return record;
  const { lockName, outcome, why, votes } = error;
  return { ...record, details: { lockName, outcome, why, votes } };
}

export function fromErrorRecord(record: ErrorRecord | undefined): Error {
  if (record === undefined)
    return new Error("the provider failed with a value that is not an error");
  const { name, message, code, fault, details } = record;
  const options = record.cause && { cause: fromErrorRecord(record.cause) };
  if (details) return new LockError(code as LockErrorCode, message, { ...details, ...options });
  const Class = [TypeError, RangeError].find((each) => each.name === name) ?? Error;
  return Object.assign(
    new Class(message, options),
    { name, ...fault },
    code !== undefined && { code },
  );
}
