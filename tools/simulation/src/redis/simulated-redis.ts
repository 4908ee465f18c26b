import { executeCommand, OK } from "./commands.ts";
import { Keyspace } from "./keyspace.ts";
import { runScript, sha1 } from "./lua.ts";
import { operand } from "./operand.ts";
import { PushMessage } from "./push-message.ts";
import { NO_SCRIPT, ReplyError } from "./reply-error.ts";

/** The data that a crash loses. */
export type CrashLoss = "nothing" | "last-second" | "everything";

interface SimulatedRedisOptions {
  /** The server's wall clock in whole microseconds since the epoch. It can jump in either direction. */
  readonly nowUs: () => number;
  readonly runId: string;
  /** Observes every published message, even without subscribers. */
  readonly onPublish?: (channel: string, text: string) => void;
}

/** Delivers a Pub/Sub message to a connection. */
type Push = (message: PushMessage) => void;

/**
 * An in-memory Redis server that supports the commands that the adapter, the faults and the tests send. Expiry, TIME
 * and uptime follow the wall clock, as in Redis. The simulated network handles connections and delays.
 */
export class SimulatedRedis {
  readonly #nowUs: () => number;
  readonly #keyspace: Keyspace;
  /** The script cache: source text by SHA-1 hash. */
  readonly #loaded = new Map<string, string>();
  /** Subscribers by channel. Closed connections are not removed; they discard their messages. */
  readonly #subscribers = new Map<string, Push[]>();
  #runId = "";
  #startedUs = 0;
  #isRunning = false;

  constructor({ nowUs, runId, onPublish }: SimulatedRedisOptions) {
    this.#nowUs = nowUs;
    this.#keyspace = new Keyspace((channel, text) => {
      onPublish?.(channel, text);
      const subscribers = this.#subscribers.get(channel) ?? [];
      for (const push of subscribers) push(new PushMessage(channel, text));
      return subscribers.length;
    });
    this.start(runId);
  }

  /** The `run_id`, which changes at every start. */
  get runId(): string {
    return this.#runId;
  }

  /**
   * Executes one command, and returns an `Error` for an error reply. Throws if the server is down. Messages for a
   * SUBSCRIBE are passed to `push`.
   */
  execute(command: readonly string[], push?: Push): unknown {
    if (!this.#isRunning) throw new Error("a crashed server received a command");
    this.#keyspace.setClock(this.#nowUs());
    try {
      return command[0] === "SUBSCRIBE"
        ? this.#subscribe(operand(command, 1), push)
        : this.#reply(command);
    } catch (error) {
      if (error instanceof ReplyError) return error;
      throw error;
    }
  }

  /** Stops the server, which loses its script cache and the data that `loss` selects. */
  crash(loss: CrashLoss): void {
    this.#isRunning = false;
    this.#subscribers.clear();
    this.#loaded.clear();
    this.#keyspace.setClock(this.#nowUs());
    if (loss === "everything") this.#keyspace.loseEverything();
    else if (loss === "last-second") this.#keyspace.loseLastSecond();
    else this.#keyspace.loseNothing();
  }

  /** Starts the server with a new `runId` and an uptime of 0. */
  start(runId: string): void {
    this.#runId = runId;
    this.#startedUs = this.#nowUs();
    this.#isRunning = true;
  }

  /** Returns the live keys, even while the server is down. */
  keys(): readonly string[] {
    this.#keyspace.setClock(this.#nowUs());
    return this.#keyspace.keys();
  }

  #reply(command: readonly string[]): unknown {
    switch (command[0]) {
      case "evalsha":
        return this.#run(this.#loaded.get(operand(command, 1)), command);
      case "eval":
        return this.#run(this.#load(operand(command, 1)), command);
      case "INFO":
        return this.#info();
      case "get":
        return executeCommand(this.#keyspace, ["GET", operand(command, 1)]);
      case "PING":
        return "PONG";
      case "SCRIPT":
        return this.#script(operand(command, 1));
      case "FLUSHALL":
        this.#keyspace.clear();
        return "OK";
      default: {
        const reply = executeCommand(this.#keyspace, command);
        return reply === OK ? "OK" : reply;
      }
    }
  }

  #subscribe(channel: string, push: Push | undefined): readonly unknown[] {
    const subscribers = this.#subscribers.get(channel) ?? [];
    if (push !== undefined) subscribers.push(push);
    this.#subscribers.set(channel, subscribers);
    return ["subscribe", channel, 1];
  }

  #run(source: string | undefined, command: readonly string[]): unknown {
    if (source === undefined) return NO_SCRIPT;
    const argsAt = 3 + Number(command[2]);
    const operands = { keys: command.slice(3, argsAt), argv: command.slice(argsAt) };
    return runScript(source, operands, (inner) =>
      inner[0] === "INFO" ? this.#info() : executeCommand(this.#keyspace, inner),
    );
  }

  /** Returns the source of a cached script. */
  sourceOf(sha: string): string | undefined {
    return this.#loaded.get(sha);
  }

  #load(source: string): string {
    this.#loaded.set(sha1(source), source);
    return source;
  }

  #script(verb: string): string {
    if (verb !== "FLUSH") throw new Error(`SCRIPT ${verb} is not simulated`);
    this.#loaded.clear();
    return "OK";
  }

  /** Like Redis, this truncates both times to seconds before subtracting them. */
  #info(): string {
    const uptimeS = secondsOf(this.#keyspace.nowUs) - secondsOf(this.#startedUs);
    return `# Server\r\nrun_id:${this.#runId}\r\nuptime_in_seconds:${uptimeS}\r\nmaxmemory_policy:noeviction\r\n`;
  }
}

function secondsOf(us: number): number {
  return Math.floor(us / 1_000_000);
}
