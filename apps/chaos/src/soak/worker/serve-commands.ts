import type { SoakCommand, SoakEvent, SoakTask } from "../message.ts";
import type { OpenLocks } from "./open-locks.ts";
import { soakProcess } from "./soak-process.ts";

/** The main function of the process under test. Executes the parent's commands with clients created by `open`. */
export function serveCommands(open: OpenLocks): void {
  const stop = new AbortController();
  // These streams are created lazily. Create them now so that they are not counted as leaks.
  void [process.stdout, process.stderr];
  process.on("disconnect", () => process.exit());
  process.on("message", (message) => {
    const command = message as SoakCommand;
    if (command.kind === "begin") void work(command.task, open, stop.signal);
    if (command.kind === "stop") stop.abort();
    if (command.kind === "exit") process.disconnect();
  });
}

async function work(task: SoakTask, open: OpenLocks, stop: AbortSignal): Promise<void> {
  try {
    const onProgress = (cycles: number): void => send({ kind: "progress", cycles });
    const measurements = await soakProcess(task, open, { stop, onProgress });
    send({ kind: "closed", measurements });
  } catch (error) {
    send({ kind: "failed", why: error instanceof Error ? String(error.stack) : String(error) });
  }
}

function send(event: SoakEvent): void {
  process.send?.(event);
}
