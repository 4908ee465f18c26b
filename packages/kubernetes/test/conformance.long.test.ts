import type { RequestOptions } from "node:https";
import { runConformance } from "@holdfast/conformance";
import { tableHarness } from "@holdfast/table-tests";
import { BUNDLE_ENV } from "@holdfast/test-servers";
import { KubeConfig } from "@kubernetes/client-node";
import { afterAll, describe, test } from "vitest";
import { kubernetes } from "../src/index.ts";
import { leaseNameOf } from "../src/lease-object.ts";
import { LEASES, startCluster } from "./cluster.ts";

/** The range of the namespace's Leases in etcd, which deletes them much faster than the API server. */
const STORED_LEASES = {
  key: btoa("/registry/leases/locks/"),
  range_end: btoa("/registry/leases/locks0"),
};

const cluster = await startCluster();
const { api, kubeconfig } = cluster;
/** One API server has one clock. */
const common = { namespace: "locks", skewMs: 0 };
const direct = { ...common, kubeconfig };

/** Reads the kubeconfig once for all child processes. */
async function readCredentials(): Promise<RequestOptions> {
  const config = new KubeConfig();
  config.loadFromFile(kubeconfig);
  const request: RequestOptions = {};
  await config.applyToHTTPSOptions(request);
  return { ca: request.ca?.toString(), headers: request.headers };
}

await runConformance({
  concurrency: 3,
  runner: { describe, test, after: afterAll },
  harness: await tableHarness({
    name: "kubernetes",
    expiryDelayMs: 2_000,
    server: api,
    address: api.address,
    observer: kubernetes({ ...direct, commandTimeoutMs: 10_000 }),
    child: {
      module: new URL("conformance-child.mjs", import.meta.url).href,
      env: {
        ...BUNDLE_ENV,
        HOLDFAST_TEST_OPTIONS: JSON.stringify(common),
        HOLDFAST_TEST_ACCESS: JSON.stringify({
          server: api.url,
          credentials: await readCredentials(),
        }),
      },
    },
    open: ({ host, port }, options) =>
      kubernetes({ ...direct, server: `https://${host}:${port}`, ...options }),
    remove: (name) =>
      name === undefined
        ? api.etcd.ask("/v3/kv/deleterange", STORED_LEASES)
        : api.send({ method: "DELETE", path: `${LEASES}/${leaseNameOf(name)}` }),
    stop: () => cluster[Symbol.asyncDispose](),
  }),
});
