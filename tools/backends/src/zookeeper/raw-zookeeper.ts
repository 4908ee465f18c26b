import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { promisify } from "node:util";
import {
  LEASE_TTL_MS,
  type LockClient,
  NO_ABILITIES,
  requireUrl,
  type Strategy,
} from "../bench/strategy.ts";

const EPHEMERAL_SEQUENTIAL = 3;

/** The lock recipe of the ZooKeeper manual, without waiting. It never removes parent nodes. */
export const rawZookeeper: Strategy = {
  id: "raw-zookeeper",
  about: "baseline: create, getChildren and delete, with node-zookeeper-client",
  backend: "zookeeper",
  abilities: NO_ABILITIES,
  comparedWith: [],
  waits: false,
  async open(target): Promise<LockClient<string>> {
    // @ts-expect-error The driver has no type declarations.
    const { default: driver } = await import("node-zookeeper-client");
    const client = driver.createClient(new URL(requireUrl(target)).host, {
      sessionTimeout: LEASE_TTL_MS,
    });
    const create = promisify(client.create.bind(client));
    const getChildren = promisify(client.getChildren.bind(client));
    const remove = promisify(client.remove.bind(client));
    client.connect();
    await once(client, "connected");
    return {
      async acquire(name) {
        const parent = `/raw-${encodeURIComponent(name)}`;
        const join = (): Promise<string> =>
          create(`${parent}/${randomUUID()}-lock-`, EPHEMERAL_SEQUENTIAL);
        const path = await join().catch(() => create(parent).then(join));
        if ((await getChildren(parent)).length === 1) return path;
        await remove(path);
        throw new Error(`${name} is already held`);
      },
      release: (_name, path) => remove(path),
      close: async () => client.close(),
    };
  },
};
