import type { Server } from "node:http";

/** Allow for your longest work. The supervisor's grace period must be longer. */
const SHUTDOWN_MS_MAX = 30_000;

/**
 * Runs `steps` at the first SIGINT or SIGTERM, and exits with 1 if the process still runs at the deadline.
 *
 * @param server An HTTP server that `steps` closes. Its connections would otherwise keep it open.
 */
export function onShutdown(steps: () => unknown, server?: Server): void {
  let isShuttingDown = false;
  let requestCount = 0;
  server?.prependListener("request", (_, response) => {
    if (isShuttingDown) response.setHeader("Connection", "close");
    requestCount++;
    response.on("close", () => requestCount--);
  });

  function shutDown() {
    if (isShuttingDown) return; // A signal can arrive twice.
    isShuttingDown = true;
    setTimeout(() => process.exit(1), SHUTDOWN_MS_MAX).unref();
    // Otherwise, an unused connection keeps the server open.
    setInterval(() => requestCount === 0 && server?.closeAllConnections(), 1_000).unref();
    steps();
  }
  process.on("SIGINT", shutDown).on("SIGTERM", shutDown);
}
