import { LockError } from "../../../api/lock-error.ts";
import { withAddress } from "../../../provider/address.ts";
import { faultError } from "../../../provider/fault.ts";
import type { AnyStore } from "../store.ts";

/** The table may belong to the application, so the remedy must not change or replace it. */
export const INVALID_TABLE_REMEDY =
  "use a separate table for locks in every process; holdfast schema prints its definition";

export function timeoutError({ name, address }: AnyStore, limitMs: number): LockError {
  const text = `the server did not respond within ${limitMs} ms`;
  return faultError(name, withAddress({ kind: "unknown", reason: "TIMEOUT", text }, address));
}

export function invalidTableError(backend: string, defect: string): LockError {
  const text = `${defect}; ${INVALID_TABLE_REMEDY}`;
  return faultError(backend, { kind: "permanent", reason: "INVALID_TABLE", text });
}

export function stillRunningError(backend: string): LockError {
  const text =
    "an earlier statement is still blocked on the server; look for an open transaction, a backup or a missing replica";
  return faultError(backend, { kind: "passing", reason: "STILL_RUNNING", text });
}

export function missingDateError(backend: string): LockError {
  const text = "the response to a write has no Date header; check that no proxy removes it";
  return faultError(backend, { kind: "unknown", reason: "NO_DATE", text });
}

export function staleReadError(backend: string): LockError {
  const text =
    "a read did not reflect the preceding write; connect Holdfast directly to the primary and run holdfast doctor";
  return faultError(backend, { kind: "unknown", reason: "STALE_READ", text });
}

/** Copies an error that several requests share, with the details of one request. */
export function restated(
  error: unknown,
  details: { readonly outcome?: LockError["outcome"]; readonly lockName?: string },
): unknown {
  if (!LockError.is(error)) return error;
  const { code, message, cause, outcome } = error;
  return new LockError(code, message, { cause, outcome, ...details });
}
