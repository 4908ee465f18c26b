import type { LaunchedServer, ProgramKind } from "@holdfast/test-servers";
import type { Strategy } from "./strategy.ts";

type HasServers = { readonly servers: readonly LaunchedServer[] };

/** What a fixture adds to the benchmark. Functions that take a server receive the deployment's first server. */
export interface BenchProfile<Started extends HasServers = HasServers> {
  /** The first strategy represents the backend in short runs. Default: Holdfast by URL, with the fixture's id. */
  readonly strategies?: readonly Strategy[];
  /**
   * Leaves the backend out of `--quick`. `npm run bench` without flags uses its servers only if they need no
   * installation. Default: true for suite `test:all`.
   */
  readonly isFullOnly?: boolean;
  /** The server programs that the benchmark needs. Default: the fixture's `programs`. */
  readonly programs?: readonly ProgramKind[];
  /** Shown beside the backend's figures. */
  readonly traits?: Traits;
  /** Packages whose versions a result records, such as drivers. */
  readonly packages?: readonly string[];
  /** Targets for `--gate`, in the format of {@link contentionTargets}. */
  readonly targets?: string;
  /** Returns the number of calls so far, by command. Without it, command counts are not reported. */
  calls?(server: Started["servers"][number]): Promise<ReadonlyMap<string, number>>;
  /** Returns the CPU time so far, in microseconds. Default: read from the operating system. */
  cpuUs?(server: Started["servers"][number]): Promise<number>;
  /** Runs `work` and returns the commands that only server-side scripts called. They are not round trips. */
  scriptCommandsDuring?<Value>(
    urls: readonly string[],
    work: () => Promise<Value>,
  ): Promise<{ readonly value: Value; readonly commands: ReadonlySet<string> }>;
  /** Terminates the sessions that hold locks, calling `onSend` just before. Enables scenario `loss`. */
  endHolders?(server: Started["servers"][number], onSend: () => void): Promise<void>;
  /** Enables the measurement of the commit time. `url` and `tls` are those of the driver, and can be a user's. */
  openCommitProbe?(url: string, tls?: object): Promise<CommitProbe>;
  /** Lengthens each flush of the connections that open afterwards. Enables `--commit`. */
  delayCommits?(server: Started["servers"][number], delayMs: number): Promise<void>;
  /** Enables `--url`. */
  readonly userServer?: UserServer;
  readonly workload?: WorkloadProfile;
}

/** Two requests that leave no data behind, and whose durations differ by the commit time. */
export interface CommitProbe {
  flushed(): Promise<unknown>;
  unflushed(): Promise<unknown>;
  close(): void;
}

/** How `--workload` uses a backend. A user's backend gets the profile of the fixture whose id is its provider's name. */
export interface WorkloadProfile {
  /** Whether it is measured without `--strategies`. */
  readonly isDefault?: boolean;
  /** Strategies that only the workload measures, mostly other libraries. */
  readonly strategies?: readonly Strategy[];
  /** The time limit of the warm-up, for a driver whose compilation would otherwise saturate a core during the rounds. Default: 1. */
  readonly warmUpSeconds?: number;
  /** A clause on what remains on a user's server after all locks are released. */
  readonly remains: string;
  /** The default key prefix, if it has a permanent key that all names share. */
  readonly sharedKeyPrefix?: string;
}

/** What a user needs to know, besides the figures, to choose a backend. */
export interface Traits {
  /** The name in the comparison of backends. Default: the fixture's title. */
  readonly title?: string;
  /** Whether a failover can give a lock to two holders, with default options. */
  readonly failoverRisk: string;
  /** The features that the backend lacks, as in `docs/backends/comparison.md`. Default: none. */
  readonly lacks?: readonly string[];
  /** Where locks exclude each other, such as "one host". Default: across hosts. */
  readonly reach?: string;
  /** An example URL for `connectLocks`. */
  readonly url: string;
}

/** How the benchmark uses a server that the user names with `--url`. */
export interface UserServer {
  readonly schemes: readonly string[];
  /** The port that drivers use if the URL has none. */
  readonly defaultPort: number;
  /** Set if the strategies cannot use credentials in the URL. */
  readonly rejectsCredentials?: boolean;
  /** How a scenario, by its id, can harm the server. Such a scenario never runs on it. */
  readonly hazards?: Readonly<Record<string, string>>;
  /** Whether the plain drivers enable TLS for the URL, in the current environment. */
  setsTls(url: string): boolean;
  /** Connects once and returns the server's version. Rejects if the server is unusable. */
  versionOf(url: string): Promise<string>;
  /** Removes every key that contains `part` and returns how many there were. */
  removeKeys(url: string, part: string): Promise<number>;
}

/**
 * The targets of a fair lock under contention, for space-separated strategy ids. `commandsMax` must be below the commands
 * per acquisition without local hand-off, so that the gate notices its loss.
 */
export function contentionTargets(ids: string, commandsMax: number): string {
  return `contended · 4 processes × 16 contenders, 1 ms hold
  overlaps                exactly 0      ${ids}
  failures                exactly 0      ${ids}
  starved                 exactly 0      ${ids}
  tooShort                exactly 0      ${ids}
  jain                    at least 0.95  ${ids}
  commandsPerAcquisition  at most ${commandsMax} ${ids}`;
}
