import { KubernetesServer, kubernetesKind, serverKinds } from "@holdfast/test-servers";
import { holdfastStrategy, urlOf } from "../bench/holdfast-strategy.ts";
import { serviceTargets } from "../bench/table-strategies.ts";
import type { BackendFixture } from "../fixture.ts";
import { type KubernetesDeployment, startDeployment } from "./deployment.ts";
import { kubernetesOutages } from "./outages.ts";

const id = "kubernetes";

export const fixture: BackendFixture<KubernetesDeployment> = {
  id,
  title: "Kubernetes",
  programs: [kubernetesKind, serverKinds.etcd],
  suite: "test:all",
  start: startDeployment,
  outages: kubernetesOutages,
  bench: {
    strategies: [
      holdfastStrategy({
        id,
        about: "Holdfast on Kubernetes Leases",
        backend: id,
        abilities: { waitsWithoutPolling: false },
        comparedWith: [],
        packageName: "@holdfast/kubernetes",
        cliUrl: urlOf,
      }),
    ],
    packages: ["@kubernetes/client-node"],
    workload: {
      remains:
        "an idle Lease for each name remains until an active client deletes it after retentionMs",
    },
    traits: { failoverRisk: "no, unless server clocks differ", url: "kubernetes://NAMESPACE" },
    targets: serviceTargets(id, 2.1),
    calls: async (server) =>
      server instanceof KubernetesServer ? await server.leaseRequests() : new Map(),
  },
  chaos: {
    about: "a Kubernetes API server and its etcd",
    // The shortest TTL is one second, and the server's time is known only to one second.
    ttlsMs: [2_000, 3_000, 4_000],
    progressMs: 30_000,
    // A crashed holder's lock ends up to 2 seconds late, and waiters poll every 750 ms.
    check: { crashHandOffMs: 6_000 },
  },
};
