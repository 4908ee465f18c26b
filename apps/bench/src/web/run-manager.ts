import { type ChildProcess, fork } from "node:child_process";
import { EventEmitter } from "node:events";
import { fileURLToPath } from "node:url";
import { UsageError } from "@holdfast/command-line";
import { parseRun } from "../cli/command-line.ts";
import { itemsOf } from "../cli/run-command.ts";
import { estimateText } from "./estimate-text.ts";
import type { ResultStore } from "./result-store.ts";
import { isRunning, type RunView } from "./run-view.ts";

const RUN_FILE = fileURLToPath(new URL("./run-main.js", import.meta.url));
/** The time that a stopping run has to shut down its servers and save its results. */
const STOP_MS_MAX = 12_000;
/** The flags that the page can set, each with the noun used in error messages. */
const FLAGS = {
  strategies: "strategy",
  scenarios: "scenario",
  seconds: "second",
  rounds: "round",
  latency: "latency",
};

/** Runs one benchmark at a time for the web page, and emits `change` whenever its state changes. */
export class RunManager extends EventEmitter<{ change: [] }> {
  /** The current or most recent run. */
  run: RunView | undefined;
  readonly #store: ResultStore;
  readonly #urls: readonly string[];
  #child: ChildProcess | undefined;
  #ended: Promise<void> | undefined;

  /** `urls` are the user's servers. If it is empty, each run starts its own. */
  constructor(store: ResultStore, urls: readonly string[]) {
    super();
    // Each open page adds a listener.
    this.setMaxListeners(0);
    this.#store = store;
    this.#urls = urls;
  }

  /** Starts a run with the page's selection. Throws a `UsageError` if the selection is invalid. */
  start(selection: Readonly<Record<string, unknown>>): void {
    const flags = [...flagsOf(selection), ...this.#urls.map((url) => `--url=${url}`)];
    const variantCount = itemsOf(parseRun(flags)).length;
    const { id, file } = this.#store.newResult();
    const isWatched = selection["watch"] === true;
    const child = fork(RUN_FILE, [file, isWatched ? "watched" : "", ...flags], {
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    this.#child = child;
    this.run = {
      id,
      phase: "running",
      variantsBegun: 0,
      variantCount,
      log: [],
      written: 0,
      ...(isWatched && { locks: [] }),
    };
    child.on("message", (change: Partial<RunView>) => this.#change(change));
    child.on("error", () => {});
    this.#ended = new Promise((resolve) => {
      child.once("close", (code, signal) => {
        const why = `the benchmark process exited unexpectedly (${signal ?? `exit ${code}`})`;
        if (this.#child === child && isRunning(this.run)) this.#change({ phase: "failed", why });
        resolve();
      });
    });
    this.emit("change");
  }

  /** Stops the current run, if any, and waits for its process to exit. Kills the process after a timeout. */
  async stop(): Promise<void> {
    const child = this.#child;
    if (child === undefined || !isRunning(this.run)) return;
    this.#change({ phase: "stopping" });
    if (child.connected) child.send("stop", () => {});
    const timer = setTimeout(() => child.kill("SIGKILL"), STOP_MS_MAX);
    await this.#ended;
    clearTimeout(timer);
  }

  #change(change: Partial<RunView>): void {
    if (this.run === undefined) return;
    // A run that fails while stopping counts as stopped.
    const isStopped = this.run.phase === "stopping" && change.phase === "failed";
    this.run = { ...this.run, ...change, ...(isStopped && { phase: "stopped" }) };
    this.emit("change");
  }
}

/** Returns the estimated duration of a selection as text. Throws a `UsageError` if the selection is invalid. */
export function lengthOf(selection: Readonly<Record<string, unknown>>): string {
  const request = parseRun(flagsOf(selection));
  return estimateText({ ...request, items: itemsOf(request) });
}

/** Converts the page's selection to command-line flags. */
function flagsOf(selection: Readonly<Record<string, unknown>>): readonly string[] {
  return Object.entries(FLAGS).flatMap(([flag, noun]) => {
    const value = selection[flag] ?? undefined;
    if (`${value}` === "") throw new UsageError(`choose at least one ${noun}`);
    return value === undefined ? [] : [`--${flag}=${value}`];
  });
}
