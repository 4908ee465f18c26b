import { randomUUID } from "node:crypto";
import { LockError, type LockManager } from "@holdfast/core";
import type { AcquireRequest, Holding, Refused } from "../subject.ts";

/** Acquires an owned lock for a new owner. Later calls use a new handle, as a later HTTP request would. */
export async function ownedHolding(
  locks: LockManager,
  { name, method, ttlMs, waitMs, signal }: AcquireRequest,
): Promise<Holding | Refused> {
  const owner = randomUUID();
  const lock = () => locks.owned(name, owner);
  const first = await (method === "try"
    ? lock().tryAcquire({ ttlMs, signal })
    : lock().acquire({ ttlMs, waitMs, signal }));
  if (first === undefined) return { refused: "fail", detail: "held" };
  let grant = first;
  let onLost: ((why: string) => void) | undefined;
  let timer: NodeJS.Timeout | undefined;
  /** An owned lock has no signal, so its holder watches the validity itself. */
  const isValid = (): boolean => {
    const { validForMs } = grant;
    clearTimeout(timer);
    if (validForMs === 0) onLost?.("expired");
    else if (onLost !== undefined) timer = setTimeout(isValid, validForMs).unref();
    return validForMs > 0;
  };
  return {
    name,
    token: first.fencingToken,
    validForMs: () => grant.validForMs,
    isValid,
    onLost(listener) {
      onLost = listener;
      isValid();
    },
    async renew() {
      const extended = await lock().extend(ttlMs).catch(ignoreLockError);
      // The history treats a hold as ended once it has expired.
      if (extended !== undefined && grant.validForMs > 0) grant = extended;
    },
    async release() {
      onLost = undefined;
      clearTimeout(timer);
      const outcome = (await lock().release().catch(ignoreLockError)) ?? "unknown";
      return ({ released: "ok", absent: "fail", unknown: "unknown" } as const)[outcome];
    },
  };
}

/** A call is expected to fail after a loss, during a fault, and after the client has closed. */
function ignoreLockError(error: unknown): undefined {
  if (!LockError.is(error)) throw error;
  return undefined;
}
