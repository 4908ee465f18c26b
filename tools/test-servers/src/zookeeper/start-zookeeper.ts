import { existsSync } from "node:fs";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { type FaultProxy, startFaultProxy } from "@holdfast/conformance";
import { freePort } from "../harness/free-port.ts";
import type { ServerAddress } from "../harness/launch-plan.ts";
import { launchServer } from "../harness/launch-server.ts";
import { ServerHandle } from "../harness/server-handle.ts";
import type { ServerKind } from "../harness/server-kind.ts";
import { until } from "../harness/until.ts";

const HOST = "127.0.0.1";
const DEBIAN_JAR = "/usr/share/java/zookeeper.jar";
const VERSION = "3.9.3";
const POLL_MS = 50;
const ELECTION_TIMEOUT_MS = 60_000;
/** The start is retried with new peer ports, because another process can take one of them. */
const START_TRY_COUNT_MAX = 3;

export const zookeeperKind: ServerKind = {
  name: "zookeeper",
  binary: "java",
  accepts: () => existsSync(DEBIAN_JAR),
  debianPackages: ["libzookeeper-java", "default-jre-headless"],
  image: `zookeeper:${VERSION}`,
};

const JAVA_FLAGS = [
  "-XX:+UseSerialGC",
  "-XX:TieredStopAtLevel=1",
  "-XX:-UsePerfData",
  "-Xshare:auto",
  "-Xmx512m",
  "-Dznode.container.checkIntervalMs=1000",
  "-Dzookeeper.jmx.log4j.disable=true",
  // Java skips the entry that does not exist: Debian's, or the image's.
  "-cp",
  `${DEBIAN_JAR}:/apache-zookeeper-${VERSION}-bin/lib/*`,
];
const CONFIG = {
  tickTime: 500,
  initLimit: 20,
  syncLimit: 5,
  maxSessionTimeout: 120_000,
  maxClientCnxns: 0,
  preAllocSize: 4_096,
  "admin.enableServer": false,
  "4lw.commands.whitelist": "*",
};
/** Writes the files that depend on the server's address and folder, and then runs the server. */
const SCRIPT = 'cd "$1" && echo "$2" > myid && echo "$3" > zoo.cfg && shift 3 && exec "$@"';

interface ZookeeperOptions {
  /** Entries of `zoo.cfg` that override the defaults. */
  readonly config?: Readonly<Record<string, string | number | boolean>>;
  readonly javaFlags?: readonly string[];
}

interface EnsembleOptions extends ZookeeperOptions {
  /** Further entries for the first member. It has the lowest ID, so it loses the first election. */
  readonly followerConfig?: ZookeeperOptions["config"];
}

export class ZookeeperServer extends ServerHandle {
  /** Runs a four-letter command. */
  command(word: string): Promise<string> {
    return runCommand(this.address, word);
  }

  /** `standalone`, `leader`, `follower` or `read-only`. Undefined if the server is not serving. */
  async mode(): Promise<string | undefined> {
    return /^Mode: (\S+)/m.exec(await this.command("srvr").catch(() => ""))?.[1];
  }

  /** Reads a value of `mntr`, such as `watch_count`. */
  async metric(name: string): Promise<number> {
    return Number(new RegExp(`^zk_${name}\\t(.+)`, "m").exec(await this.command("mntr"))?.[1]);
  }

  async ephemeralPaths(): Promise<readonly string[]> {
    return (await this.command("dump")).match(/(?<=^\t)\/.*/gm) ?? [];
  }

  async version(): Promise<string> {
    return /version: ([\d.]+)/.exec(await this.command("srvr"))?.[1] ?? "unknown";
  }
}

export interface ZookeeperEnsemble extends AsyncDisposable {
  readonly members: readonly ZookeeperServer[];
  /** Waits until every member is serving, and returns the leader. */
  leader(): Promise<ZookeeperServer>;
  /** The proxies that carry a member's replication traffic. Election traffic is direct. */
  linksOf(member: ZookeeperServer): readonly FaultProxy[];
}

/** Starts a standalone server. */
export function startZookeeper(options: ZookeeperOptions = {}): Promise<ZookeeperServer> {
  return startServer(options);
}

/** Starts three servers, always as local processes. */
export async function startZookeeperEnsemble(
  options: EnsembleOptions = {},
): Promise<ZookeeperEnsemble> {
  for (let tryCount = 1; ; tryCount += 1) {
    try {
      return await startEnsemble(options);
    } catch (error) {
      // A member binds its peer ports after it starts to respond, so a taken port can also appear as a timeout.
      if (tryCount === START_TRY_COUNT_MAX) throw error;
    }
  }
}

async function startEnsemble(options: EnsembleOptions): Promise<ZookeeperEnsemble> {
  const peers = await Promise.all(
    [1, 2, 3].map(async (id) => ({ id, port: await freePort(), electionPort: await freePort() })),
  );
  const links: { readonly ids: readonly number[]; readonly proxy: FaultProxy }[] = [];
  const starts = peers.map(async (own) => {
    const config = { ...options.config, ...(own.id === 1 && options.followerConfig) };
    for (const { id, port, electionPort } of peers) {
      const proxy =
        id === own.id ? undefined : await startFaultProxy({ target: { host: HOST, port } });
      if (proxy) links.push({ ids: [own.id, id], proxy });
      config[`server.${id}`] = `${HOST}:${proxy?.port ?? port}:${electionPort}`;
    }
    return await startServer({ ...options, config }, own.id);
  });
  const stop = async (): Promise<void> => {
    await Promise.allSettled(starts.map(async (start) => (await start).stop()));
    await Promise.all(links.map(({ proxy }) => proxy.close()));
  };
  try {
    const members = await Promise.all(starts);
    await leaderOf(members);
    return {
      members,
      leader: () => leaderOf(members),
      linksOf: (member) =>
        links
          .filter(({ ids }) => ids.includes(members.indexOf(member) + 1))
          .map(({ proxy }) => proxy),
      [Symbol.asyncDispose]: stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function startServer(
  { config, javaFlags = [] }: ZookeeperOptions,
  memberId?: number,
): Promise<ZookeeperServer> {
  const launched = await launchServer({
    kind: zookeeperKind,
    isLocalOnly: memberId !== undefined,
    files: {},
    command: ({ host, port, dataDir }, java) => {
      const entries = { ...CONFIG, ...config, dataDir, clientPort: port, clientPortAddress: host };
      const lines = Object.entries(entries).map(([key, value]) => `${key}=${value}`);
      return [
        "sh",
        "-c",
        SCRIPT,
        "sh",
        dataDir,
        String(memberId ?? 1),
        lines.join("\n"),
        java,
        ...JAVA_FLAGS,
        ...javaFlags,
        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
        `${dataDir}/zoo.cfg`,
      ];
    },
    async isReady(address) {
      await sleep(POLL_MS);
      // A member cannot serve until a second member has started.
      const status = await runCommand(address, "srvr");
      return memberId === undefined ? status.includes("Mode:") : status !== "";
    },
  });
  return new ZookeeperServer(launched);
}

async function leaderOf(members: readonly ZookeeperServer[]): Promise<ZookeeperServer> {
  let modes: (string | undefined)[] = [];
  const isComplete = async (): Promise<boolean> => {
    await sleep(POLL_MS);
    modes = await Promise.all(members.map((member) => member.mode()));
    return modes.toSorted().join() === "follower,follower,leader";
  };
  await until("the ensemble has a leader and two followers", isComplete, ELECTION_TIMEOUT_MS);
  return members[modes.indexOf("leader")] as ZookeeperServer;
}

function runCommand({ host, port }: ServerAddress, word: string): Promise<string> {
  const socket = connect({ host, port, timeout: 5_000 });
  socket.on("timeout", () => socket.destroy(new Error(`ZooKeeper did not respond to ${word}`)));
  socket.write(word);
  return text(socket);
}
