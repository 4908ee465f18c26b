import {
  type FaultProxy,
  type RedisServer,
  type ServerAddress,
  startFaultProxy,
  startRedis,
  until,
} from "@holdfast/test-servers";
import type { Member } from "../chaos/fault.ts";

const SYNC_MS_MAX = 30_000;

/** A replica for one failover and the subsequent failback. */
export class LaggingReplica implements AsyncDisposable {
  readonly #member: Member<RedisServer>;
  readonly #replica: RedisServer;
  /** The replication link. */
  readonly #link: FaultProxy;

  private constructor(member: Member<RedisServer>, replica: RedisServer, link: FaultProxy) {
    this.#member = member;
    this.#replica = replica;
    this.#link = link;
  }

  /** Starts the replica and waits for its initial sync. */
  static async start(member: Member<RedisServer>): Promise<LaggingReplica> {
    const { server } = member;
    const replica = await startRedis({ persistence: "always", clock: server.clock });
    const link = await startFaultProxy({ target: server });
    const started = new LaggingReplica(member, replica, link);
    try {
      await follow(replica, link);
      return started;
    } catch (error) {
      await started[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Stops replication. */
  lag(): void {
    this.#link.hold("to-client");
  }

  /** Kills the server, losing unreplicated writes, and redirects its clients to the replica. */
  async takeOver(): Promise<void> {
    const { server, proxy } = this.#member;
    await server.kill();
    await this.#link.close();
    await this.#replica.command("REPLICAOF", "NO", "ONE");
    proxy.redirect(this.#replica);
  }

  /** Fails back without data loss: the original server syncs from the replica and becomes the master again. */
  async failBack(): Promise<void> {
    const { server, proxy } = this.#member;
    await server.restart({ keepData: false });
    await follow(server, this.#replica);
    proxy.refuse();
    proxy.reset();
    await this.#caughtUp();
    await server.command("REPLICAOF", "NO", "ONE");
    proxy.redirect(server);
    await proxy.heal();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#link.close();
    await this.#replica.stop();
  }

  /** Waits until the original server has caught up. The replica's clients must be disconnected first. */
  async #caughtUp(): Promise<void> {
    const wanted = await numberOf(this.#replica, "master_repl_offset");
    const hasAll = async (): Promise<boolean> =>
      (await numberOf(this.#member.server, "slave_repl_offset")) >= wanted;
    await until("the original server has caught up", hasAll, SYNC_MS_MAX);
  }
}

/** Makes `replica` replicate the given address, and waits for the initial sync. */
async function follow(replica: RedisServer, { host, port }: ServerAddress): Promise<void> {
  await replica.command("REPLICAOF", host, port);
  const isUp = async (): Promise<boolean> =>
    (await replicationOf(replica)).includes("master_link_status:up");
  await until("the replica is in sync", isUp, SYNC_MS_MAX);
}

async function numberOf(server: RedisServer, field: string): Promise<number> {
  const line = (await replicationOf(server)).find((one) => one.startsWith(`${field}:`));
  return Number(line?.slice(field.length + 1));
}

/** Returns the `name:value` lines of `INFO replication`. */
async function replicationOf(server: RedisServer): Promise<readonly string[]> {
  return String(await server.command("INFO", "replication")).split("\r\n");
}
