import type { TryAcquireOptions, UsingOptions } from "./locks-options.ts";

/** Options for `tryUsing`. */
export interface TryUsingOptions extends TryAcquireOptions, Pick<UsingOptions, "reentrant"> {}

/** Whether the call ran its callback, and the callback's result if it did. */
export type TryUsingResult<Result> =
  { readonly ran: true; readonly value: Result } | { readonly ran: false };

/** Options for `once`. */
export interface OnceOptions
  extends Omit<TryAcquireOptions, "minHoldMs">,
    Pick<UsingOptions, "reentrant"> {
  /**
   * Minimum time between the starts of two successful runs, in milliseconds. Required. Set it below the period of the
   * schedule by more than the clock skew between hosts: for example, 50,000 for a job that runs every minute.
   */
  readonly everyMs: number;
}

/** Whether this call ran the job, and the job's result if it did. */
export type OnceResult<Result> = TryUsingResult<Result>;
