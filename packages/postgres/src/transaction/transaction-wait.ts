import { LockError, systemClock } from "@holdfast/core";
import { abortedError } from "@holdfast/core/provider";
import {
  lockAll,
  lockWithinSlice,
  prepareSlice,
  SERVER_TIMEOUTS,
  SLICE_RESULT,
} from "../protocol/transaction-sql.ts";
import type { RunStatement } from "./transaction-client.ts";
import type { TransactionRequest } from "./transaction-request.ts";

/** Cancelling a statement needs a second connection, so a signal is checked between slices of this length. */
const SLICE_MS = 250;
/** Once per this many slices, the wait lasts longer than `deadlock_timeout`, so that the server checks for deadlocks. */
const DEADLOCK_CHECK_PERIOD = 20;
const FIRST_DEADLOCK_CHECK = 4;
/** One day, which is well within the range of `lock_timeout`. */
const SLICE_MS_MAX = 86_400_000;

export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted) throw abortedError("postgres", { signal });
}

/** Waits for the locks. When it settles, no statement is left running on the user's connection. */
export async function waitInTransaction(
  run: RunStatement,
  request: TransactionRequest,
): Promise<void> {
  const { keys, way, waitMs, signal } = request;
  if (waitMs === undefined && signal === undefined) return void (await run(lockAll(keys, way)));
  const startMs = systemClock.monotonicMs();
  const { timeout, deadlock } = signal === undefined ? {} : await run(SERVER_TIMEOUTS);
  const limitMs = waitMs ?? Number(timeout ?? Number.POSITIVE_INFINITY);
  const remainingMs = (): number =>
    Math.max(0, Math.ceil(startMs + limitMs - systemClock.monotonicMs()));
  for (let index = 0; index === 0 || remainingMs() > 0; index += 1) {
    const extraMs = index % DEADLOCK_CHECK_PERIOD === FIRST_DEADLOCK_CHECK ? Number(deadlock) : 0;
    const sliceMs = signal === undefined ? SLICE_MS_MAX : SLICE_MS + extraMs;
    await run(prepareSlice(keys, Math.min(sliceMs, remainingMs())));
    await run(lockWithinSlice(way));
    if (Number((await run(SLICE_RESULT))["expired"]) !== 1) return;
    throwIfAborted(signal);
  }
  throw new LockError(
    "WAIT_TIMEOUT",
    `postgres: timed out after ${limitMs} ms waiting for the transaction lock`,
    { lockName: request.lockName },
  );
}
