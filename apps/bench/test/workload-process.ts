import type { WorkloadResult } from "../src/workload/workload-result.ts";
import { BenchProcess } from "./bench-process.ts";

/** Few requests, which even a slow backend serves on a busy machine. */
export const SHORT: readonly string[] = "--processes 2 --rate 10 --seconds 1 --rounds 1".split(" ");

/** Runs a workload that writes its result to stdout, and its table to stderr. */
export class WorkloadProcess extends BenchProcess {
  constructor(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    super(["--workload", "--json", "-", ...args], env);
  }

  /** Rejects with the output if the run ends with another exit code. */
  async result(expectedCode = 0): Promise<WorkloadResult> {
    const code = await this.exitCode();
    if (code !== expectedCode) throw new Error(`exit code ${code}:\n${this.stderr}`);
    return JSON.parse(this.stdout);
  }
}
