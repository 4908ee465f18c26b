import type { RedisConnection } from "../driver/redis-connection.ts";
import type { CommandRunner } from "./command-runner.ts";
import type { CommandResponse } from "./sent-command.ts";

/** The masters of a cluster, identified by `host:port`. */
export interface Masters {
  /** Returns the master of a key, or undefined if the slot map has to be read first. */
  known(key: string): string | undefined;
  discover(key: string): Promise<string>;
  ready(address: string): Promise<RedisConnection>;
  /** Calls `listener` with all masters each time the slot map has been read. */
  onRefresh(listener: (addresses: readonly string[]) => void): void;
  /** Reports the value of a name's fence counter in a reply to a waiter, for the restart guard. */
  recordCounter(fence: string, counter: bigint, response: CommandResponse): void;
}

/** Sends commands to a single server, or routes them to the nodes of a cluster. */
export interface Runner
  extends Pick<CommandRunner, "run" | "runBatched" | "ready" | "isClientEnded" | "close"> {
  /** The maximum number of lock names in one command. */
  readonly namesMax: number;
  /** Set only on a cluster. */
  readonly masters?: Masters;
  /** Returns a separate runner for each server. */
  servers(): Promise<readonly CommandRunner[]>;
}
