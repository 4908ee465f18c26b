import { executeCommand, OK } from "./commands.ts";
import { Keyspace } from "./keyspace.ts";
import { runScript, sha1 } from "./lua.ts";
import { operand } from "./operand.ts";
import { PushMessage } from "./push-message.ts";
import { NO_SCRIPT, ReplyError } from "./reply-error.ts";

/** What a crash takes: all of memory, what was written in the last second, or nothing. */
export type CrashLoss = "nothing" | "last-second" | "everything";

interface SimulatedRedisOptions {
  /** The server's wall clock in whole microseconds since the epoch. It may be set either way. */
  readonly nowUs: () => number;
  readonly runId: string;
  /** Told what is published, whoever listens. Default: nobody. */
  readonly onPublish?: (channel: string, text: string) => void;
}

/** How a connection is told what it did not ask for. */
type Push = (message: PushMessage) => void;

/**
 * One Redis server, single-threaded and in memory, for exactly the commands that `@holdfast/redis` sends
 * and the few with which an operator or a test disturbs it. Expiry, TIME and uptime all follow the wall
 * clock, as in Redis. Connections, delays and down time are the network's part.
 */
export class SimulatedRedis {
  readonly #nowUs: () => number;
  readonly #keyspace: Keyspace;
  /** The script cache: source text by SHA-1 hash. */
  readonly #loaded = new Map<string, string>();
  /** Of each channel. Connections that have ended stay: what they are told goes nowhere. */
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

  /** A random id of the running process: another one after every start. */
  get runId(): string {
    return this.#runId;
  }

  /**
   * Executes one command at once. An Error instance is an error reply; throws while crashed. What a
   * connection subscribes to comes by `push`.
   */
  execute(command: readonly string[], push?: Push): unknown {
    if (!this.#isRunning) throw new Error("a crashed server was given a command");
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

  /** Ends the process: the script cache is gone, of the data what `loss` says. */
  crash(loss: CrashLoss): void {
    this.#isRunning = false;
    this.#subscribers.clear();
    this.#loaded.clear();
    this.#keyspace.setClock(this.#nowUs());
    if (loss === "everything") this.#keyspace.loseEverything();
    else if (loss === "last-second") this.#keyspace.loseLastSecond();
    else this.#keyspace.loseNothing();
  }

  /** Starts the process after a crash: uptime begins at 0, under a new `runId`. */
  start(runId: string): void {
    this.#runId = runId;
    this.#startedUs = this.#nowUs();
    this.#isRunning = true;
  }

  /** The keys that exist, also while crashed. */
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
      case "PING":
        return "PONG";
      case "script":
        this.#load(operand(command, 2));
        return "loaded";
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
    return runScript(source, operands, (inner) => executeCommand(this.#keyspace, inner));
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

  /** Both times are cut to seconds before they are subtracted, as Redis does it. */
  #info(): string {
    const uptimeS = secondsOf(this.#keyspace.nowUs) - secondsOf(this.#startedUs);
    return `# Server\r\nrun_id:${this.#runId}\r\nuptime_in_seconds:${uptimeS}\r\n`;
  }
}

function secondsOf(us: number): number {
  return Math.floor(us / 1_000_000);
}
