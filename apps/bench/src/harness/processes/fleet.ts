import type { LockClient } from "@holdfast/backends/bench/strategy";
import type { Agent, AgentRequest } from "./agent.ts";

/** An agent that exceeds the expected duration of a request by this much is considered hung. */
const REPLY_GRACE_MS = 30_000;
/** The time that an agent has to close before it is killed. */
const CLOSE_MS_MAX = 2_000;

/** A function that runs in an agent process. Its argument and result must be serializable. `client` is the first of `clients`. */
export type Step<Argument, Reply> = (
  client: LockClient,
  argument: Argument,
  clients: readonly LockClient[],
) => Promise<Reply>;

/** A scenario's handle for one agent process. */
interface AgentHandle {
  /** Runs a step that takes about `expectedMs` in the process. Rejects if the process exits. */
  run<Argument, Reply>(
    step: Step<Argument, Reply>,
    argument: Argument,
    expectedMs: number,
  ): Promise<Reply>;
  /** Kills, pauses or resumes the process. */
  signal(signal: "SIGKILL" | "SIGSTOP" | "SIGCONT"): void;
}

let fleetCount = 0;

/** A group of agent processes, with clients of the same strategy. */
export class Fleet implements AsyncDisposable {
  /** Unique within the run. Lock names include it, because an earlier fleet's locks may not have expired yet. */
  readonly id: number = fleetCount++;
  #agents: readonly Agent[];

  constructor(agents: readonly Agent[]) {
    this.#agents = agents;
  }

  at(index: number): AgentHandle {
    const agent = this.#agents[index];
    if (agent === undefined) throw new RangeError(`there is no process ${index}`);
    return {
      run: ({ name: step }, argument, expectedMs) =>
        this.send(agent, { kind: "work", step, argument }, expectedMs) as Promise<never>,
      signal: (signal) => agent.signal(signal),
    };
  }

  /** Runs a step in all processes concurrently. */
  runAll<Argument, Reply>(
    step: Step<Argument, Reply>,
    argument: Argument,
    expectedMs: number,
  ): Promise<readonly Reply[]> {
    const handles = this.#agents.map((_, index) => this.at(index));
    return Promise.all(handles.map((hand) => hand.run(step, argument, expectedMs)));
  }

  /** Kills all agents if one fails or times out, because its unfinished work would distort later results. */
  async send(agent: Agent, request: AgentRequest, expectedMs = 0): Promise<unknown> {
    try {
      return await agent.send(request, expectedMs + REPLY_GRACE_MS);
    } catch (error) {
      await this.kill();
      throw error;
    }
  }

  async kill(): Promise<void> {
    await Promise.all(this.#agents.map((agent) => agent.kill()));
  }

  /** The processes that have not exited. */
  get running(): readonly Agent[] {
    return this.#agents.filter(({ isRunning }) => isRunning);
  }

  /** Closes the clients and hands over the processes, which can open new clients. If a close fails, all are killed. */
  async disband(): Promise<readonly Agent[]> {
    if (!(await this.#closeClients())) await this.kill();
    const agents = this.running;
    this.#agents = [];
    return agents;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#closeClients();
    await this.kill();
  }

  async #closeClients(): Promise<boolean> {
    const closes = this.running.map((agent) => agent.send({ kind: "close" }, CLOSE_MS_MAX));
    return (await Promise.allSettled(closes)).every(({ status }) => status === "fulfilled");
  }
}
