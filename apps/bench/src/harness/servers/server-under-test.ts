import type { BackendFixture } from "@holdfast/backends";
import { processTree, type ServerAddress } from "@holdfast/test-servers";
import type { CorePinning } from "../machine/core-pinning.ts";
import { hostUs } from "../machine/host-clock.ts";
import { processCpuUs } from "../machine/process-cpu.ts";

export type ServerFault = "killed" | "hung";

/** A reading of a server's counters. */
interface ServerCount {
  /** Calls so far by command, including those of scripts. Undefined if the fixture cannot count them. */
  readonly calls: ReadonlyMap<string, number> | undefined;
  /** CPU time so far, or NaN if it is unavailable. */
  readonly cpuUs: number;
}

/** One deployment of a backend, pinned to the measured core. */
export interface ServerUnderTest {
  readonly fixture: BackendFixture;
  /** What drivers connect to. */
  readonly urls: readonly string[];
  /** Every server, including those that drivers discover. */
  readonly addresses: readonly ServerAddress[];
  /** Whether it shares the clients' core. Containers cannot be pinned. */
  readonly pinned: boolean;
  version(): Promise<string>;
  count(): Promise<ServerCount>;
  /** Kills the servers, or pauses them with their connections open. */
  fail(fault: ServerFault): Promise<void>;
  /** Undoes `fail`. A killed server restarts without data. */
  heal(): Promise<void>;
  /** Terminates the sessions that hold locks. Resolves with the host time at which the command was sent. */
  endHolders(): Promise<number>;
  /** Lengthens each flush of later connections. Undefined if the backend has no such setting. */
  readonly delayCommits: ((delayMs: number) => Promise<void>) | undefined;
  stop(): Promise<void>;
}

export async function startUnderTest(
  fixture: BackendFixture,
  pinning: CorePinning,
): Promise<ServerUnderTest> {
  const deployment = await fixture.start({ purpose: "bench" });
  const { url, servers } = deployment;
  const { bench = {} } = fixture;
  const [first] = servers;
  const pids = () => servers.map(({ source, pid }) => (source === "local" ? pid : undefined));
  const pin = () =>
    pids().every((root) => root && processTree(root).every((pid) => pinning.pin(pid)));
  const systemCpuUs = () =>
    pids().reduce<number>((sum, pid) => sum + (processCpuUs(pid) ?? Number.NaN), 0);
  let pinned = pin();
  let fault: ServerFault | undefined;
  return {
    fixture,
    urls: fixture.driverUrls?.(url) ?? [url],
    addresses: servers.map(({ address: { host, port } }) => ({ host, port })),
    get pinned() {
      return pinned;
    },
    version: async () => (await first?.version?.()) ?? "unknown",
    async count() {
      // Calls are read last, so that the server has processed everything that clients sent earlier.
      const cpuUs = (first && (await bench.cpuUs?.(first))) ?? systemCpuUs();
      return { calls: first && (await bench.calls?.(first)), cpuUs };
    },
    async fail(next) {
      fault = next;
      await Promise.all(
        servers.map((server) => (next === "killed" ? server.kill() : server.pause())),
      );
    },
    async heal() {
      for (const server of servers) {
        if (fault === "hung") await server.resume();
        if (fault === "killed") await server.restart({ keepData: false });
      }
      pinned = pin();
      fault = undefined;
      await first?.version?.();
    },
    async endHolders() {
      let sentUs = Number.NaN;
      const onSend = (): void => {
        sentUs = hostUs();
      };
      if (first !== undefined) await bench.endHolders?.(first, onSend);
      return sentUs;
    },
    delayCommits: first && bench.delayCommits?.bind(bench, first),
    stop: async () => await deployment[Symbol.asyncDispose](),
  };
}
