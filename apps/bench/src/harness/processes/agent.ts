import { type ChildProcess, spawn } from "node:child_process";
import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import type { Target } from "@holdfast/backends/bench/strategy";
import pTimeout from "p-timeout";
import type { Routes } from "../latency/routing.ts";

/** What an agent process runs. */
interface Program {
  /** The arguments of Node.js. */
  readonly args: readonly string[];
  readonly output: "inherit" | "ignore";
}

/** A request to an agent. An agent handles one request at a time. */
export type AgentRequest =
  | {
      readonly kind: "open";
      readonly scenarioId: string;
      readonly strategyId: string;
      readonly target: Target;
      readonly clientCount: number;
      /** Present if connections go through the latency relay. */
      readonly routes: Routes | undefined;
      /** Whether the agent reports its locks periodically. */
      readonly watch: boolean;
    }
  /** `step` is the name of a function in the scenario's `work`. */
  | { readonly kind: "work"; readonly step: string; readonly argument: unknown }
  | { readonly kind: "close" };

/** A response or a lock report. Errors are sent as text, because driver errors cannot be serialized. */
export type AgentMessage =
  { readonly value?: unknown; readonly error?: string } | { readonly locks: readonly LockSight[] };

/** The parent's handle for an agent process. */
export class Agent {
  readonly #child: ChildProcess;
  readonly #exited: Promise<void>;
  #settle: (response: { readonly value?: unknown; readonly error?: string }) => void = () => {};

  constructor(onLocks: (locks: readonly LockSight[]) => void, { args, output }: Program) {
    this.#child = spawn(process.execPath, args, {
      stdio: ["ignore", output, output, "ipc"],
      serialization: "advanced",
    });
    this.#child.on("message", (message: AgentMessage) => {
      if ("locks" in message) onLocks(message.locks);
      else this.#settle(message);
    });
    this.#child.on("error", ({ message }) => this.#settle({ error: message }));
    this.#exited = new Promise((resolve) => {
      this.#child.once("close", (code, signal) => {
        this.#settle({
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

  get isRunning(): boolean {
    return this.#child.connected;
  }

  /** Sends a request and waits for the response. A previous request that is still pending rejects. */
  async send(request: AgentRequest, milliseconds: number): Promise<unknown> {
    this.#settle({ error: "superseded by another request" });
    const response = new Promise<{ readonly value?: unknown; readonly error?: string }>(
      (resolve) => {
        this.#settle = resolve;
        this.#child.send(request, (error) => {
          if (error !== null) resolve({ error: error.message });
        });
      },
    );
    const message = `a benchmark process did not respond to "${request.kind}" in time`;
    const { value, error } = await pTimeout(response, { milliseconds, message });
    if (error !== undefined) throw new Error(error);
    return value;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Kills the process and resolves when it has exited. */
  async kill(): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.#exited;
  }
}
