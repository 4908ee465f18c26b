import { until } from "../harness/until.ts";
import type { RedisServer } from "./server.ts";

/** The name under which the sentinels monitor the master. */
export const SENTINEL_NAME = "locks";

/** A master, its replicas, and the sentinels that monitor them. */
export class RedisSentinels implements AsyncDisposable {
  /** The data servers. The initial master comes first. */
  readonly servers: readonly RedisServer[];
  readonly sentinels: readonly RedisServer[];
  readonly name: string = SENTINEL_NAME;

  constructor(servers: readonly RedisServer[], sentinels: readonly RedisServer[]) {
    this.servers = servers;
    this.sentinels = sentinels;
  }

  /** Returns the current master as reported by the sentinels. */
  async master(): Promise<RedisServer> {
    for (const sentinel of this.sentinels) {
      const reply = sentinel.command("SENTINEL", "GET-MASTER-ADDR-BY-NAME", this.name);
      const [, port] = ((await reply.catch(() => undefined)) ?? []) as readonly string[];
      const master = this.servers.find(({ peerAddress }) => peerAddress.port === Number(port));
      if (master !== undefined) return master;
    }
    throw new Error("no sentinel reports a master");
  }

  /** Forces a failover and returns the new master. The old master becomes a replica. */
  async failOver(): Promise<RedisServer> {
    const [sentinel] = this.sentinels;
    // A sentinel that still lists a replica as `master` undoes that replica's promotion. The list is updated every 10 s.
    await until("no sentinel lists an attached replica as a master", async () => {
      const master = await this.master();
      const info = String(await master.command("INFO", "replication").catch(() => ""));
      const ports = await Promise.all(this.sentinels.map((each) => this.#strayMasterPorts(each)));
      return !ports.flat().some((port) => info.includes(`,port=${port},`));
    });
    const before = await this.master();
    await until("a failover begins", async () => {
      const reply = sentinel?.command("SENTINEL", "FAILOVER", this.name);
      return await Promise.resolve(reply).then(
        () => true,
        // Retry while a failover is in progress or no replica has been discovered.
        (error: Error) => !/^(INPROG|NOGOODSLAVE)/.test(error.message),
      );
    });
    return await this.successorOf(before);
  }

  /** Resolves with the master that replaced this one. */
  async successorOf(before: RedisServer): Promise<RedisServer> {
    await until("there is a new master", async () => {
      const master = await this.master();
      if (master === before) return false;
      const [role] = (await master.command("ROLE").catch(() => [])) as readonly unknown[];
      return role === "master";
    });
    return await this.master();
  }

  /** Resolves when all other servers are online replicas of the master and all sentinels report that master. */
  async whole(): Promise<void> {
    const replicaCount = this.servers.length - 1;
    await until("all replicas are online", async () => {
      const master = await this.master();
      const info = String(await master.command("INFO", "replication").catch(() => ""));
      const views = await Promise.all(
        this.sentinels.map((sentinel) => sentinel.command("INFO", "sentinel")),
      );
      return (
        info.split("state=online").length - 1 === replicaCount &&
        views.every((view) =>
          String(view).includes(`status=ok,address=${master.host}:${master.port},`),
        )
      );
    });
  }

  async stop(): Promise<void> {
    await Promise.all([...this.sentinels, ...this.servers].map((server) => server.stop()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /** Returns the ports of the servers that should be replicas, but last reported the role `master` to this sentinel. */
  async #strayMasterPorts(sentinel: RedisServer): Promise<readonly string[]> {
    const replicas = await sentinel.command("SENTINEL", "REPLICAS", this.name);
    return (replicas as readonly (readonly string[])[]).flatMap((fields) => {
      const field = (key: string): string => fields[fields.indexOf(key) + 1] ?? "";
      return field("role-reported") === "master" ? [field("port")] : [];
    });
  }
}
