import { type ChildProcess, spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import type { Target } from "@holdfast/backends/bench/strategy";
import pTimeout from "p-timeout";
import type { Routes } from "../network/routing.ts";

const AGENT_FILE = fileURLToPath(new URL("./agent-main.js", import.meta.url));

/** What the benchmark asks of an agent, one question at a time. */
export type AgentQuestion =
  | {
      readonly ask: "open";
      readonly scenarioId: string;
      readonly strategyId: string;
      readonly target: Target;
      /** Present if connections go through the latency relay. */
      readonly routes: Routes | undefined;
      /** Whether to tell of its locks from now on. */
      readonly watch: boolean;
    }
  /** `step` is the name of a function among the scenario's work. */
  | { readonly ask: "work"; readonly step: string; readonly argument: unknown }
  | { readonly ask: "close" };

/** An answer, with an error as text since drivers' errors do not survive the channel; or the locks of now. */
export type AgentMessage =
  | { readonly value?: unknown; readonly error?: string }
  | { readonly locks: readonly LockSight[] };

/** The parent's end of one agent process. */
export class Agent {
  readonly #child: ChildProcess;
  readonly #exited: Promise<void>;
  #answer: (answer: { readonly value?: unknown; readonly error?: string }) => void = () => {};

  constructor(onLocks: (locks: readonly LockSight[]) => void) {
    // What the driver of some library deprecates is not for who measures it.
    this.#child = spawn(process.execPath, ["--no-deprecation", AGENT_FILE], {
      stdio: ["ignore", "inherit", "inherit", "ipc"],
      serialization: "advanced",
    });
    this.#child.on("message", (message: AgentMessage) => {
      if ("locks" in message) onLocks(message.locks);
      else this.#answer(message);
    });
    this.#child.on("error", ({ message }) => this.#answer({ error: message }));
    this.#exited = new Promise((resolve) => {
      this.#child.once("close", (code, signal) => {
        this.#answer({
          error: `a benchmark process exited unexpectedly (${signal ?? `exit ${code}`})`,
        });
        onLocks([]);
        resolve();
      });
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Asks, and waits for the answer. A question that is still open is given up. */
  async ask(question: AgentQuestion, milliseconds: number): Promise<unknown> {
    this.#answer({ error: "superseded by another request" });
    const answer = new Promise<{ readonly value?: unknown; readonly error?: string }>((resolve) => {
      this.#answer = resolve;
      this.#child.send(question, (error) => {
        if (error !== null) resolve({ error: error.message });
      });
    });
    const message = `a benchmark process did not respond to "${question.ask}" in time`;
    const { value, error } = await pTimeout(answer, { milliseconds, message });
    if (error !== undefined) throw new Error(error);
    return value;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Ends the process at once, whatever it is doing, and resolves when it is gone. */
  async kill(): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.#exited;
  }
}
