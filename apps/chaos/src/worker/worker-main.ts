import { hostClock } from "@holdfast/history";
import { Worker } from "./worker.ts";
import {
  BACKGROUND_EXIT_CODE,
  LEFTOVER_EXIT_CODE,
  UNCONNECTED_EXIT_CODE,
  type WorkerCommand,
  type WorkerReport,
} from "./worker-message.ts";

/** The time allowed for closed sockets to be destroyed. */
const EXIT_MS_MAX = 5_000;

let worker: Worker | undefined;
let isClosing = false;

process.on("message", (command: WorkerCommand) => {
  if (command.kind === "begin") void begin(command);
  else worker?.execute(command);
});
process.on("SIGTERM", () => void close());
// Ctrl-C signals the whole process group, but the parent decides when workers stop.
process.on("SIGINT", () => {});
// Exit if the parent process is gone.
process.on("disconnect", () => {
  if (!isClosing || worker?.endsByExit === true) process.exit();
});
process.on("uncaughtException", (error) => {
  const message = error.stack ?? String(error);
  // The IPC channel is closed after shutdown, so report through stderr and the exit code.
  if (!process.connected) {
    process.stderr.write(`${message}\n`);
    process.exit(1);
  }
  // Exit only after the report has been sent.
  process.send?.({ kind: "problem", rule: "background", message }, undefined, undefined, () =>
    process.exit(BACKGROUND_EXIT_CODE),
  );
});

async function begin({ plan }: Extract<WorkerCommand, { kind: "begin" }>): Promise<void> {
  try {
    worker = await Worker.start(plan, hostClock().nowNs, report);
  } catch (error) {
    process.stderr.write(`${String(error)}\n`);
    process.exit(UNCONNECTED_EXIT_CODE);
  }
  report({ kind: "ready" });
  if (plan.role !== "probe") return;
  await worker.running;
  await close();
}

function report(message: WorkerReport): void {
  if (process.connected) process.send?.(message);
}

/** Closes the worker. If the process does not then exit, reports the resources that keep it alive. */
async function close(): Promise<void> {
  if (isClosing) return;
  isClosing = true;
  await worker?.close();
  process.disconnect?.();
  setTimeout(() => {
    process.stderr.write(`${process.getActiveResourcesInfo().join(", ")}\n`);
    process.exit(LEFTOVER_EXIT_CODE);
  }, EXIT_MS_MAX).unref();
}
