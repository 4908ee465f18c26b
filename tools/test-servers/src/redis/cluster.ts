import { until } from "../harness/until.ts";
import type { RedisServer } from "./server.ts";

const SLOT_COUNT = 16_384;
const AGREED_TIMEOUT_MS = 30_000;
const MOVE_TIMEOUT_MS = 5_000;
const FAILOVER_TRY_MS = 2_000;

/** A Redis Cluster of masters and their replicas. */
export class RedisCluster implements AsyncDisposable {
  /** All nodes. The initial masters come first. */
  readonly nodes: readonly RedisServer[];
  /** The cluster id of each node. */
  readonly #ids: ReadonlyMap<RedisServer, string>;

  constructor(nodes: ReadonlyMap<RedisServer, string>) {
    this.nodes = [...nodes.keys()];
    this.#ids = nodes;
  }

  /** `host:port` of each node. */
  get addresses(): readonly string[] {
    return this.nodes.map(({ host, port }) => `${host}:${port}`);
  }

  /** Returns the node that currently serves this key's slot. */
  async masterOf(key: string): Promise<RedisServer> {
    for (const node of this.nodes) {
      const isMine = await node.command("EXISTS", key).then(
        () => true,
        // ASK means that the node owns the slot and is migrating it.
        (error: Error) => /^ASK/.test(error.message),
      );
      if (isMine) return node;
    }
    throw new Error(`no node serves ${key}`);
  }

  async replicaOf(master: RedisServer): Promise<RedisServer> {
    for (const node of this.nodes) {
      const role = await node.command("ROLE").catch(() => []);
      const [kind, , port] = role as readonly unknown[];
      if (kind === "slave" && port === master.peerAddress.port) return node;
    }
    throw new Error("the master has no replica");
  }

  /** Runs a manual failover of the key's master, and returns the promoted replica. */
  async failOver(key: string): Promise<RedisServer> {
    const master = await this.masterOf(key);
    const replica = await this.replicaOf(master);
    const hasSwapped = async (): Promise<boolean> => {
      return (await roleOf(replica)) === "master" && (await roleOf(master)) === "slave";
    };
    let requestedAtMs = Number.NEGATIVE_INFINITY;
    await until("the replica took over", async () => {
      if (await hasSwapped()) return true;
      // Masters refuse to vote again so soon after a failover, and the replica does not retry by itself.
      if (performance.now() - requestedAtMs < FAILOVER_TRY_MS) return false;
      requestedAtMs = performance.now();
      await replica.command("CLUSTER", "FAILOVER").catch(() => {});
      return false;
    });
    return replica;
  }

  /** Starts migrating this key's slot to another master, as resharding does. */
  async beginMove(key: string): Promise<SlotMove> {
    const source = await this.masterOf(key);
    const slot = Number(await source.command("CLUSTER", "KEYSLOT", key));
    const target = await this.#otherMaster(source);
    const sourceId = String(await source.command("CLUSTER", "MYID"));
    const targetId = String(await target.command("CLUSTER", "MYID"));
    await target.command("CLUSTER", "SETSLOT", slot, "IMPORTING", sourceId);
    await source.command("CLUSTER", "SETSLOT", slot, "MIGRATING", targetId);
    const moveKeys = async (...only: readonly string[]): Promise<void> => {
      const all = await source.command("CLUSTER", "GETKEYSINSLOT", slot, SLOT_COUNT);
      const keys = only.length > 0 ? only : (all as readonly string[]);
      if (keys.length === 0) return;
      const destination = [
        target.peerAddress.host,
        target.peerAddress.port,
        "",
        0,
        MOVE_TIMEOUT_MS,
      ];
      const login = target.password === undefined ? [] : ["AUTH", target.password];
      await source.command("MIGRATE", ...destination, ...login, "KEYS", ...keys);
    };
    const end = async (): Promise<void> => {
      await moveKeys();
      for (const node of [target, source]) {
        await node.command("CLUSTER", "SETSLOT", slot, "NODE", targetId);
      }
    };
    return { moveKeys, end };
  }

  /** Resolves when all other nodes report that this master no longer serves any slot. */
  async successorOf(master: RedisServer): Promise<void> {
    const id = this.#ids.get(master);
    const isReplaced = async (node: RedisServer): Promise<boolean> => {
      if (node === master) return true;
      const view = String(await node.command("CLUSTER", "NODES"));
      const line = view.split("\n").find((one) => one.startsWith(String(id))) ?? "";
      // A node's slots are listed after its link state.
      return / (dis)?connected$/.test(line.trim());
    };
    await until("a replica has taken over", async () => {
      return (await Promise.all(this.nodes.map(isReplaced))).every(Boolean);
    });
  }

  /** Resolves when every running node reports all slots as served and every replication link is up. */
  async agreed(): Promise<void> {
    const isOk = async (node: RedisServer): Promise<boolean> => {
      const info = String(await node.command("CLUSTER", "INFO").catch(() => ""));
      const replication = String(await node.command("INFO", "replication").catch(() => ""));
      const isLinked = !replication.includes("master_link_status:down");
      return isLinked && /cluster_state:ok/.test(info) && info.includes(`slots_ok:${SLOT_COUNT}`);
    };
    const all = async (): Promise<boolean> => {
      const running = this.nodes.filter(
        ({ pid, source }) => pid !== undefined || source !== "local",
      );
      return (await Promise.all(running.map(isOk))).every(Boolean);
    };
    await until("the cluster is healthy", all, AGREED_TIMEOUT_MS);
  }

  async #otherMaster(one: RedisServer): Promise<RedisServer> {
    for (const node of this.nodes) {
      if (node !== one && (await roleOf(node)) === "master") return node;
    }
    throw new Error("there is no other master");
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.stop()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }
}

/** A slot migration in progress. */
export interface SlotMove {
  /** Migrates the given keys, or all keys of the slot. */
  moveKeys(...only: readonly string[]): Promise<void>;
  /** Migrates the remaining keys and assigns the slot to the new master. */
  end(): Promise<void>;
}

async function roleOf(node: RedisServer): Promise<unknown> {
  const [role] = (await node.command("ROLE").catch(() => [])) as readonly unknown[];
  return role;
}
