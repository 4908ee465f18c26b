import {
  LEASE_TTL_MS,
  type LockClient,
  NO_ABILITIES,
  requireUrl,
  type Strategy,
} from "../bench/strategy.ts";

/** The minimal lock with etcd3, which bounds the speed of every strategy on that driver. */
export const rawEtcd3: Strategy = {
  id: "raw-etcd3",
  about: "baseline: a conditional put and a delete on one lease, with etcd3",
  backend: "etcd",
  abilities: NO_ABILITIES,
  comparedWith: [],
  waits: false,
  async open(target): Promise<LockClient<void>> {
    const { Etcd3 } = await import("etcd3");
    const client = new Etcd3({ hosts: requireUrl(target) });
    const lease = client.lease(LEASE_TTL_MS / 1_000);
    const leaseId = await lease.grant();
    return {
      async acquire(name) {
        const { succeeded } = await client
          .if(name, "Create", "==", 0)
          .then(client.put(name).value("").lease(leaseId))
          .commit();
        if (!succeeded) throw new Error(`${name} is already held`);
      },
      release: (name) => client.delete().key(name).exec(),
      close: async () => {
        await lease.revoke();
        client.close();
      },
    };
  },
};
