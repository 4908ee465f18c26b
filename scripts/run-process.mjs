import { spawn } from "node:child_process";
import { constants } from "node:os";
import path from "node:path";
import { rootFolder } from "./workspace.mjs";

/**
 * @typedef {object} RunOptions
 * @property {string} [cwd]
 * @property {Record<string, string | undefined>} [env] Added to this process's environment.
 * @property {boolean} [capture] Keep the output for the caller.
 * @property {boolean} [quiet] Keep the output, and print it only when the program fails.
 * @property {boolean} [interactive] Pass on standard input.
 * @property {number} [timeoutMs] Kills the program after this long. Default: never.
 */

/** Added to a signal's number in the exit code of a process that the signal ended. */
const SIGNAL_EXIT_BASE = 128;
/** The time that a program has to clean up after an interrupt, before it is killed. */
const STOP_MS_MAX = 15_000;

/**
 * Runs a program and resolves with its exit code. Never rejects.
 *
 * Ctrl-C at a terminal reaches the program directly and is not forwarded, because a second interrupt would make the
 * program skip its cleanup. Other signals are forwarded.
 *
 * @param {string} program
 * @param {readonly string[]} programArguments
 * @param {RunOptions} [options]
 * @returns {Promise<{ code: number, interrupted: boolean, output: string }>}
 */
export function runProcess(program, programArguments, options = {}) {
  return new Promise((resolve) => {
    const output = /** @type {Buffer[]} */ ([]);
    const stream = options.quiet || options.capture ? "pipe" : "inherit";
    const child = spawn(...commandLine(program, programArguments), {
      cwd: options.cwd ?? rootFolder,
      env: { ...process.env, ...options.env },
      stdio: [options.interactive ? "inherit" : "ignore", stream, stream],
    });
    child.stdout?.on("data", (chunk) => output.push(chunk));
    child.stderr?.on("data", (chunk) => output.push(chunk));
    const forwarding = forwardSignals(child);
    const timer = options.timeoutMs && setTimeout(() => child.kill("SIGKILL"), options.timeoutMs);
    /** @param {number} code */
    const finish = (code) => {
      clearTimeout(timer || undefined);
      forwarding.stop();
      const text = Buffer.concat(output).toString();
      if (options.quiet && code !== 0 && !forwarding.interrupted()) process.stderr.write(text);
      resolve({ code, interrupted: forwarding.interrupted(), output: text });
    };
    child.once("error", (error) => {
      output.push(Buffer.from(`${program} could not be started: ${error.message}\n`));
      finish(127);
    });
    child.once("close", (code, signal) => {
      finish(code ?? SIGNAL_EXIT_BASE + (signal ? constants.signals[signal] : 0));
    });
  });
}

/**
 * On Windows, npm and npx are batch files that only a shell can start, so Node runs their scripts.
 *
 * @param {string} program
 * @param {readonly string[]} args
 * @returns {[string, readonly string[]]}
 */
function commandLine(program, args) {
  if (process.platform !== "win32" || !["npm", "npx"].includes(program)) return [program, args];
  const caller = process.env["npm_execpath"];
  const folder = caller?.endsWith("npm-cli.js")
    ? path.dirname(caller)
    : path.join(path.dirname(process.execPath), "node_modules", "npm", "bin");
  return [process.execPath, [path.join(folder, `${program}-cli.js`), ...args]];
}

/** @param {import("node:child_process").ChildProcess} child */
function forwardSignals(child) {
  let interrupted = false;
  /** @type {NodeJS.Timeout | undefined} */
  let stopTimer;
  /** @param {NodeJS.Signals} signal */
  const forward = (signal) => {
    const typedAtTerminal = signal === "SIGINT" && process.stdout.isTTY;
    if (!interrupted && !typedAtTerminal) child.kill(signal);
    interrupted = true;
    stopTimer ??= setTimeout(() => child.kill("SIGKILL"), STOP_MS_MAX);
  };
  const signals = /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"]);
  for (const signal of signals) process.on(signal, forward);
  return {
    interrupted: () => interrupted,
    stop() {
      clearTimeout(stopTimer);
      for (const signal of signals) process.removeListener(signal, forward);
    },
  };
}
