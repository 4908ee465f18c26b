import { runConformance } from "@holdfast/conformance";
import { createLocks } from "@holdfast/core";
import { problemsOf } from "@holdfast/history";
import { startFaultProxy } from "@holdfast/test-servers";
import { afterAll, describe, test } from "vitest";
import { kubernetes } from "../src/index.ts";
import { leaseNameOf } from "../src/lease-object.ts";
import { LEASES, startCluster } from "./cluster.ts";

/** Generous, because the machine may be busy. */
const HISTORY_BOUNDS = {
  noticeMs: 1_000,
  wakeUpMs: 5_000,
  handOffMs: 5_000,
  crashHandOffMs: 7_000,
  deliveryMs: 1_000,
};
/** The range of the namespace's Leases in etcd, which deletes them much faster than the API server. */
const STORED_LEASES = {
  key: btoa("/registry/leases/locks/"),
  range_end: btoa("/registry/leases/locks0"),
};

const cluster = await startCluster();
const { api, kubeconfig } = cluster;
const proxy = await startFaultProxy({ target: api.address });
/** One API server has one clock. */
const direct = { namespace: "locks", kubeconfig, skewMs: 0 };
const observer = createLocks({ provider: kubernetes({ ...direct, commandTimeoutMs: 10_000 }) });
await observer.ping();

await runConformance({
  runner: { describe, test, after: afterAll },
  harness: {
    name: "kubernetes",
    revision: 3,
    expiryDelayMs: 2_000,
    batchesRenewals: false,
    open: async ({ answerMs } = {}) =>
      answerMs === undefined
        ? kubernetes({ ...direct, server: `https://${proxy.host}:${proxy.port}` })
        : kubernetes({ ...direct, commandTimeoutMs: answerMs }),
    faults: {
      hang: () => api.pause(),
      resume: () => api.resume(),
      loseReplies: async () => proxy.drop("to-client"),
      heal: () => proxy.heal(),
      killConnections: async () => proxy.reset(),
      delayReplies: async (delayMs) => proxy.delay("to-client", delayMs),
      forget: async () => void (await api.etcd.ask("/v3/kv/deleterange", STORED_LEASES)),
      deleteOutside: async (name) =>
        void (await api.send({ method: "DELETE", path: `${LEASES}/${leaseNameOf(name)}` })),
    },
    child: {
      module: new URL("conformance-child.mjs", import.meta.url).href,
      env: { HOLDFAST_TEST_OPTIONS: JSON.stringify(direct) },
    },
    async leftovers() {
      const names: string[] = [];
      for await (const { name } of observer.list()) names.push(name);
      return names;
    },
    checkHistory: (events) => problemsOf(events, HISTORY_BOUNDS),
    async close() {
      await observer.close();
      await proxy.close();
      await cluster[Symbol.asyncDispose]();
    },
  },
});
