import type { EtcdServer } from "@holdfast/test-servers";

const WATCHERS = /^etcd_debugging_mvcc_watcher_total (\d+)$/m;
const EVERYTHING = { key: base64("\0"), range_end: base64("\0") };

/** Reads and changes a server's data directly, bypassing the provider. */
export class EtcdContents {
  readonly #server: Pick<EtcdServer, "ask" | "metrics">;

  constructor(server: Pick<EtcdServer, "ask" | "metrics">) {
    this.#server = server;
  }

  /** Returns all keys in creation order. */
  async keys(): Promise<readonly string[]> {
    const request = { ...EVERYTHING, keys_only: true, sort_order: "ASCEND", sort_target: "CREATE" };
    const { kvs = [] } = (await this.#server.ask("/v3/kv/range", request)) as {
      readonly kvs?: readonly { readonly key: string }[];
    };
    return kvs.map(({ key }) => Buffer.from(key, "base64").toString());
  }

  /** Every lease, as `lease <id>`. */
  async leases(): Promise<readonly string[]> {
    return (await this.leaseIds()).map((id) => `lease ${id}`);
  }

  /** Returns the number of watchers. */
  async watchers(): Promise<number> {
    const [, count] = WATCHERS.exec(await this.#server.metrics()) ?? [];
    if (count === undefined) throw new Error("the server does not count its watchers");
    return Number(count);
  }

  /** Returns the number of completed calls of `method`. */
  async answeredCalls(method: string): Promise<number> {
    const counted = (await this.#server.metrics())
      .split("\n")
      .filter((line) => line.startsWith("grpc_server_handled_total{"))
      .filter((line) => line.includes(`grpc_method="${method}"`));
    return counted.reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(" "))), 0);
  }

  /** Simulates data loss by deleting every key and lease. The revision is not reset. */
  async clear(): Promise<void> {
    await this.#server.ask("/v3/kv/deleterange", EVERYTHING);
    for (const ID of await this.leaseIds()) await this.revoke(ID);
  }

  /** Revokes a lease, as an operator would. */
  async revoke(ID: string): Promise<void> {
    await this.#server.ask("/v3/lease/revoke", { ID });
  }

  /** Revokes those of the leases that still exist, as a paused and replaced leader does when it continues. */
  async revokeRemaining(ids: readonly string[]): Promise<void> {
    for (const id of ids) {
      await this.revoke(id).catch((error: unknown) => {
        if (!String(error).includes("lease not found")) throw error;
      });
    }
  }

  async leaseIds(): Promise<readonly string[]> {
    const { leases = [] } = (await this.#server.ask("/v3/lease/leases", {})) as {
      readonly leases?: readonly { readonly ID: string }[];
    };
    return leases.map(({ ID }) => ID);
  }

  async delete(key: string): Promise<void> {
    await this.#server.ask("/v3/kv/deleterange", { key: base64(key) });
  }

  /** Deletes every key of the lock. */
  async deleteKeysOf(name: string): Promise<void> {
    const encoded = name.replaceAll("%", "%25").replaceAll("/", "%2F");
    for (const key of await this.keys()) {
      if (key.includes(`${encoded}/`)) await this.delete(key);
    }
  }
}

function base64(text: string): string {
  return Buffer.from(text).toString("base64");
}
