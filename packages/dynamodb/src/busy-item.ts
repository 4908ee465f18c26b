import type { Handler, Operation } from "./dynamodb-client.ts";
import { faultOf, isThrottled, RequestError } from "./request-error.ts";

const ITEM_OPERATIONS: readonly Operation[] = ["GetItem", "Scan", "UpdateItem"];

/** Runs inside the SDK's retry middleware, and sees each attempt's deserialized error. */
export const INSIDE_RETRIES: object = { step: "finalizeRequest", priority: "low" };

/**
 * Replaces a throttling or server error for items with an error that the SDK does not retry. The SDK would sleep
 * between its attempts, which delays the requests for all other locks. The lease table backs off per item instead.
 */
export function failIfBusy(next: Handler, operation: Operation): Handler {
  if (!ITEM_OPERATIONS.includes(operation)) return next;
  return (request) =>
    next(request).catch((error: unknown) => {
      const isBusy = isThrottled(error) || Object(error).$metadata?.httpStatusCode >= 500;
      throw isBusy ? new RequestError({ ...faultOf(error, operation), isBusy }) : error;
    });
}
