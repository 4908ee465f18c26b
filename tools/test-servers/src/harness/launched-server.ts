import type { ServerAddress } from "./launch-plan.ts";
import type { ServerClock } from "./server-clock.ts";
import type { ServerSource } from "./server-source.ts";

export interface RestartOptions {
  /** Whether to keep the data directory. Its contents depend on the server's persistence settings. */
  readonly keepData: boolean;
}

/** A running server, local or in a container, with methods to inject faults. */
export interface LaunchedServer {
  readonly source: ServerSource;
  /** The address for clients; it stays the same over restarts. */
  readonly address: ServerAddress;
  /** The address for other servers from the same source. */
  readonly peerAddress: ServerAddress;
  /** The data directory on this machine. Undefined for a container. */
  readonly dataDir: string | undefined;
  /** The adjustable wall clock that the server was started with. */
  readonly clock?: ServerClock | undefined;
  /** Undefined while the server is not running. */
  readonly pid: number | undefined;
  /** Sends SIGKILL and resolves when the server's processes have exited. */
  kill(): Promise<void>;
  /** Sends SIGSTOP and resolves when the process is paused. Connections stay open but get no responses. */
  pause(): Promise<void>;
  /** Sends SIGCONT. */
  resume(): Promise<void>;
  /**
   * Crashes the server if it runs (SIGKILL) and starts it again on the same address; resolves when
   * it is ready.
   */
  restart(options: RestartOptions): Promise<void>;
  /** Stops the server permanently and removes its data. Idempotent. */
  stop(): Promise<void>;
}
