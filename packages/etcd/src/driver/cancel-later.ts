import { systemClock } from "@holdfast/core";

/**
 * Cancels a gRPC call from a timer instead of from the current call stack.
 *
 * Code that awaits a response continues inside Node's HTTP/2 receive callback, and cancelling a call there can re-enter
 * nghttp2. With unsent frames, that has caused an endless loop in native code. The timer is a precaution: Node.js 26
 * does not show the loop in `process-exit.test.ts`, but that test covers only one order of events.
 */
export function cancelLater(cancel: () => void): void {
  systemClock.setTimer(0, cancel);
}
