import { LockError } from "../../api/lock-error.ts";
import type { Clock } from "../../time/clock.ts";
import { eventLoopTurn } from "../../time/event-loop.ts";
import type { Activity } from "./activity.ts";

/** The stack trace of an acquire. V8 formats it when it is first read. */
export interface CallSite {
  readonly stack: string;
}

/** Makes one call to the provider, and gives its error the stack trace of the caller. */
export async function callProvider<Value>(
  { clock, activity }: { readonly clock: Clock; readonly activity: Activity },
  call: () => Value | PromiseLike<Value>,
): Promise<Value> {
  activity.begin();
  try {
    const value = await call();
    await eventLoopTurn(clock);
    return value;
  } catch (error) {
    throw seenByCaller(error);
  } finally {
    activity.end();
  }
}

/**
 * Replaces an error's stack trace with the caller's, instead of that of the timer or response that produced the error.
 * Call it after an `await` in the method that the user called, or in the microtask that settles the user's promise.
 */
export function seenByCaller(error: unknown): unknown {
  if (LockError.is(error)) Error.captureStackTrace(error, seenByCaller);
  return error;
}

/**
 * Returns a rejection whose stack trace includes the awaiting caller. It takes a few more microtasks, but successful
 * calls pay nothing.
 */
export function rejectedForCaller(error: LockError): Promise<never> {
  const reject = (): never => {
    Error.captureStackTrace(error, reject);
    throw error;
  };
  // After two microtasks, the caller's promise is chained to this one, so V8 can follow the async stack.
  return Promise.resolve().then(nothing).then(reject);
}

function nothing(): void {}
