import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { until } from "@holdfast/test-servers";
import { installForWorker } from "../../../test/released/installations.ts";

/** The path of the CLI as users install it. The bundle also starts faster than the separate modules. */
export const MAIN: string = path.join(installForWorker(), "dist", "cli.js");
/** Portable replacements for Linux tools, added to the PATH of every process. */
export const BIN: string = fileURLToPath(new URL("bin", import.meta.url));
const RUN_MS_MAX = 25_000;

export interface RunOptions {
  /** The value of HOLDFAST_URL. Default: unset. */
  readonly url?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  readonly input?: string;
  /** A command that executes the program, which follows as its arguments. Default: none. */
  readonly launcher?: readonly string[];
}

export interface Finished {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** A CLI process with piped standard streams. */
export class Holdfast {
  readonly child: ChildProcess;
  readonly #finished: Promise<Finished>;
  stdout = "";
  stderr = "";

  constructor(program: string, args: readonly string[], options: RunOptions = {}) {
    // Ignore the host's colour settings.
    const { CI: _ci, FORCE_COLOR: _force, NO_COLOR: _no, ...colourless } = process.env;
    const { HOLDFAST_URL: _url, HOLDFAST_ENV: _env, ...inherited } = colourless;
    const url = options.url === undefined ? {} : { HOLDFAST_URL: options.url };
    const env: NodeJS.ProcessEnv = { ...inherited, ...url, ...options.env };
    env["PATH"] = `${BIN}${path.delimiter}${env["PATH"]}`;
    const [file = program, ...rest] = [...(options.launcher ?? []), program, ...args];
    this.child = spawn(file, rest, { env, cwd: options.cwd, timeout: RUN_MS_MAX });
    this.child.stdin?.on("error", () => {});
    if (options.input !== undefined) this.child.stdin?.end(options.input);
    this.child.stdout?.on("data", (part) => {
      this.stdout += part;
    });
    this.child.stderr?.on("data", (part) => {
      this.stderr += part;
    });
    this.#finished = once(this.child, "close").then(([code, signal]) => {
      const { stdout, stderr } = this;
      return { code, signal, stdout, stderr };
    });
  }

  get pid(): number {
    return this.child.pid as number;
  }

  finished(): Promise<Finished> {
    return this.#finished;
  }

  kill(signal: NodeJS.Signals): void {
    this.child.kill(signal);
  }

  /** Resolves when the process has printed `text`. */
  async prints(text: string): Promise<void> {
    const seen = () => `${this.stdout}${this.stderr}`;
    await until(`it prints ${text}: ${seen()}`, () => seen().includes(text), RUN_MS_MAX);
  }
}

export function start(args: readonly string[], options?: RunOptions): Holdfast {
  return new Holdfast(process.execPath, [MAIN, ...args], options);
}

/** Runs the CLI until it exits. */
export function holdfast(args: readonly string[], options?: RunOptions): Promise<Finished> {
  return start(args, options).finished();
}

/** Runs a shell script in which `holdfast` invokes the built CLI. */
export function shell(script: string, options?: RunOptions): Promise<Finished> {
  const definition = `holdfast() { "${process.execPath}" "${MAIN}" "$@"; }\n`;
  return new Holdfast("/bin/sh", ["-c", `${definition}${script}`], options).finished();
}

/** Runs a shell command in a pseudo-terminal whose keyboard is the returned process's stdin. */
export function inTerminal(line: string, options?: RunOptions): Holdfast {
  return new Holdfast("in-terminal", ["/bin/sh", "-c", line], options);
}

/** True if the process exists and is not a zombie. */
export function isAlive(pid: number): boolean {
  const { stdout, error } = spawnSync("ps", ["-o", "stat=", "-p", `${pid}`], { encoding: "utf8" });
  if (error !== undefined) throw error;
  return /^\s*[^Z\s]/.test(stdout);
}
