import { type ChildProcess, fork } from "node:child_process";
import { EventEmitter } from "node:events";
import { fileURLToPath } from "node:url";
import { UsageError } from "@holdfast/command-line";
import { parseRun } from "../cli/command-line.ts";
import { itemsOf } from "../cli/run-command.ts";
import { lengthWords } from "./length-words.ts";
import type { ResultStore } from "./result-store.ts";
import { isGoingOn, type RunView } from "./run-view.ts";

const RUN_FILE = fileURLToPath(new URL("./run-main.js", import.meta.url));
/** Longest a run that was told to stop may take to end its servers and write what it has. */
const STOP_MS_MAX = 12_000;
/** What the page calls them. */
const FLAGS = {
  strategies: "strategy",
  scenarios: "scenario",
  seconds: "second",
  rounds: "round",
  latency: "latency",
};

/** Where pages ask for runs. One goes on at a time; whoever listens hears of every change. */
export class RunManager extends EventEmitter<{ change: [] }> {
  /** The run of now, or the last one since the server began. */
  run: RunView | undefined;
  readonly #store: ResultStore;
  readonly #urls: readonly string[];
  #child: ChildProcess | undefined;
  #ended: Promise<void> | undefined;

  /** `urls` are the user's own servers; none for servers that each run starts. */
  constructor(store: ResultStore, urls: readonly string[]) {
    super();
    // Each page that is open listens.
    this.setMaxListeners(0);
    this.#store = store;
    this.#urls = urls;
  }

  /** Starts what a page wishes. Throws a `UsageError`. */
  start(wish: Readonly<Record<string, unknown>>): void {
    const flags = [...flagsOf(wish), ...this.#urls.map((url) => `--url=${url}`)];
    const variantCount = itemsOf(parseRun(flags)).length;
    const { id, file } = this.#store.newResult();
    const isWatched = wish["watch"] === true;
    const child = fork(RUN_FILE, [file, isWatched ? "watched" : "", ...flags], {
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    this.#child = child;
    this.run = {
      ...{ id, phase: "running", variantsBegun: 0, variantCount, said: [], written: 0 },
      ...(isWatched && { locks: [] }),
    };
    child.on("message", (change: Partial<RunView>) => this.#change(change));
    child.on("error", () => {});
    this.#ended = new Promise((resolve) => {
      child.once("close", (code, signal) => {
        const why = `the benchmark process exited unexpectedly (${signal ?? `exit ${code}`})`;
        if (this.#child === child && isGoingOn(this.run)) this.#change({ phase: "failed", why });
        resolve();
      });
    });
    this.emit("change");
  }

  /** Ends the run that goes on, if one does, and waits until its process is gone. One that takes too long is killed. */
  async stop(): Promise<void> {
    const child = this.#child;
    if (child === undefined || !isGoingOn(this.run)) return;
    this.#change({ phase: "stopping" });
    if (child.connected) child.send("stop", () => {});
    const timer = setTimeout(() => child.kill("SIGKILL"), STOP_MS_MAX);
    await this.#ended;
    clearTimeout(timer);
  }

  #change(change: Partial<RunView>): void {
    if (this.run === undefined) return;
    // However a run ends that was told to, it was stopped.
    const isStopped = this.run.phase === "stopping" && change.phase === "failed";
    this.run = { ...this.run, ...change, ...(isStopped && { phase: "stopped" }) };
    this.emit("change");
  }
}

/** How long such a run takes, in words. Throws a `UsageError`. */
export function lengthOf(wish: Readonly<Record<string, unknown>>): string {
  const request = parseRun(flagsOf(wish));
  return lengthWords({ ...request, items: itemsOf(request) });
}

/** What a page wishes, as the command line has it. */
function flagsOf(wish: Readonly<Record<string, unknown>>): readonly string[] {
  return Object.entries(FLAGS).flatMap(([flag, word]) => {
    const value = wish[flag] ?? undefined;
    if (`${value}` === "") throw new UsageError(`choose at least one ${word}`);
    return value === undefined ? [] : [`--${flag}=${value}`];
  });
}
