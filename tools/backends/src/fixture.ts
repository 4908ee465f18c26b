import type { LaunchedServer, ProgramKind, ServerClock } from "@holdfast/test-servers";
import type { BenchProfile } from "./bench/bench-profile.ts";
import type { ChaosProfile } from "./chaos/fault.ts";
import type { OutageProfile, ServerOutageId } from "./outage-profile.ts";

/** Describes one cross-process backend to the shared tests, the benchmark and chaos. */
export interface BackendFixture<Started extends Deployment = Deployment> {
  /** The name used in `--backend`, test titles and stored results. */
  readonly id: string;
  /** The name shown to readers, such as "Redis Cluster". */
  readonly title: string;
  /** The server programs that `start` needs, and how each one is installed. */
  readonly programs: readonly ProgramKind[];
  /** `"test"` joins the shared tests of every test command; `"test:all"` only those of `npm run test:all`. */
  readonly suite: "test" | "test:all";
  /** Starts fresh servers on loopback ports. Rejects with installation advice if a program is missing. */
  start(options?: StartOptions): Promise<Started>;
  /** Converts a deployment's URL to what raw drivers and other libraries accept. Default: the URL itself. */
  driverUrls?(url: string): readonly string[];
  /** Enables the checks of G-14, G-15 and G-19 to G-22. */
  readonly outages?: OutageProfile<Started>;
  readonly bench?: BenchProfile<Started>;
  readonly chaos?: ChaosProfile<Started>;
}

/** Hints for `start`. A fixture may ignore them. */
export interface StartOptions {
  /** Undefined for most tests. Chaos kills servers, so they must not lose acknowledged writes in a crash. */
  readonly purpose?: "bench" | "chaos" | "outage";
  /** The outage that the test will cause, so that the fixture can enable any server commands that it needs. */
  readonly outage?: ServerOutageId | undefined;
  /** Starts enough members to tolerate the failure of one, if the backend's outage profile has `members`. */
  readonly isReplicated?: boolean;
  /** Creates an adjustable clock for one server, which enables the clock faults. The caller disposes of it. */
  readonly newClock?: () => ServerClock | undefined;
}

type VersionedServer = LaunchedServer & { version?(): Promise<string> };

/** A running backend. Disposing of it stops the servers and removes their data. */
export interface Deployment<Server extends VersionedServer = VersionedServer>
  extends AsyncDisposable {
  /** A URL for `connectLocks`. It may have a query, so add options with `withOptions`. */
  readonly url: string;
  /** Every server process, including those that the URL does not name. */
  readonly servers: readonly Server[];
  /** Resolves when the servers have recovered from a fault. Needed only if they must agree with each other. */
  ready?(): Promise<void>;
  /** Describes each key, lock or session that should not remain after all clients have closed. */
  leftovers?(): Promise<readonly string[]>;
}

/** Returns a deployment that stops `servers` when it is disposed of. */
export function deploymentOf<Server extends LaunchedServer>(
  url: string,
  servers: readonly Server[],
): Deployment<Server> {
  return {
    url,
    servers,
    async [Symbol.asyncDispose]() {
      await Promise.all(servers.map((server) => server.stop()));
    },
  };
}

/** Formats the addresses of servers as `host:port,host:port`. */
export function hostsOf(servers: readonly LaunchedServer[]): string {
  return servers.map(({ address }) => `${address.host}:${address.port}`).join(",");
}

/** Splits a URL with a list of hosts into one URL per host, with the given scheme. */
export function urlPerHost(url: string, scheme: string): readonly string[] {
  const [, , hosts = ""] = url.split(/[/?]/);
  return hosts.split(",").map((host) => `${scheme}://${host}`);
}
