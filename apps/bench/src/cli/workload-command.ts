import { openBar } from "@holdfast/command-line/progress";
import { UNAVAILABLE_EXIT_CODE } from "../harness/servers/user-servers.ts";
import { workloadText } from "../report/terminal/workload-text.ts";
import { runWorkload, type WorkloadControl } from "../workload/run-workload.ts";
import type { WorkloadRequest } from "../workload/workload-request.ts";
import type { WorkloadResult } from "../workload/workload-result.ts";
import { measuringCommand } from "./measuring-command.ts";
import { writeJson } from "./output.ts";

/** Runs the workload, prints and saves the result, and returns the exit code. */
export function workloadCommand(request: WorkloadRequest): Promise<number> {
  return measuringCommand(request, {
    async measure(signal) {
      using control = await terminalControl(request);
      return await runWorkload(request, { ...control, signal });
    },
    textOf: workloadText,
    exitCodeOf: workloadExitCode,
  });
}

function workloadExitCode({ conclusion, cleanup }: WorkloadResult): number {
  return conclusion.exitCode || (cleanup?.failures.length ? UNAVAILABLE_EXIT_CODE : 0);
}

/** Shows a progress bar on a terminal, and otherwise one line per round. Saves the result after each round. */
async function terminalControl({
  json,
  effort,
}: WorkloadRequest): Promise<Omit<WorkloadControl, "signal"> & Disposable> {
  const { stderr } = process;
  const bar = stderr.isTTY ? await openBar(stderr, "{value}/{total} · {id}") : undefined;
  return {
    progress: {
      log: (text) => console.error(text),
      onSlice({ id, done, total }) {
        if (bar?.isActive) bar.update(done, { id });
        else bar?.start(total, done, { id });
      },
    },
    onPartialResult(soFar) {
      if (bar === undefined) console.error(`measured round ${soFar.rounds} of ${effort.rounds}`);
      try {
        writeJson(soFar, json);
      } catch (error) {
        console.error(`could not write the partial results: ${String(error)}`);
      }
    },
    [Symbol.dispose]: () => bar?.stop(),
  };
}
