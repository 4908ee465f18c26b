import {
  compareAndSwap,
  type ItemConnection,
  type LeaseStore,
  type LeaseTableProvider,
  leaseTable,
  type StoreLimits,
  serverTimeoutMs,
  TimeBound,
} from "@holdfast/core/lease-table";
import { ApiClient } from "./api-client.ts";
import { classifyError } from "./api-error.ts";
import { Credentials } from "./credentials.ts";
import { findings } from "./doctor.ts";
import { configError } from "./kube-config.ts";
import { checkedOptions, type KubernetesOptions } from "./kubernetes-options.ts";
import { LeaseService, leasesPath } from "./lease-service.ts";
import { roleManifest } from "./role.ts";

const LIMITS: StoreLimits = {
  batchRowsMax: 32,
  // Every poll is a read from the cluster's etcd.
  pollIntervalsMs: [25, 50, 250, 750],
  // The annotations of an object hold 256 KiB, which must also fit the waiters.
  holderCountMax: 250,
};

/**
 * Creates a provider that stores each lock in a Lease object. It uses the pod's service account or a kubeconfig. Its
 * locks do not exclude the leader election of client-go.
 *
 * @example
 * ```ts
 * const locks = createLocks({ provider: kubernetes({ namespace: "shop" }) });
 * ```
 * @throws `TypeError` or `RangeError` if an option is invalid.
 */
export function kubernetes(options: KubernetesOptions): LeaseTableProvider {
  const checked = checkedOptions(options);
  const { namespace } = checked;
  const timeBound = new TimeBound(checked);
  const credentials = new Credentials(checked);
  const store: LeaseStore<ItemConnection> = {
    name: "kubernetes",
    schema: roleManifest(namespace),
    isPooled: false,
    timeBound,
    limits: LIMITS,
    classify: classifyError,
    async connect(signal, timeouts) {
      const client = new ApiClient({
        credentials,
        timeBound,
        serverTimeoutMs: serverTimeoutMs(timeouts),
      });
      const destroy = (): void => client.destroy();
      signal.addEventListener("abort", destroy);
      // No lock has this Lease name, because it lacks a hash.
      const path = `${leasesPath(namespace)}/holdfast`;
      try {
        // An account without permissions may connect, so that `doctor` can report them.
        const { dateMs } = await client.send({ method: "GET", path, accepted: [403, 404] });
        if (dateMs === undefined)
          throw configError("the responses have no Date header; configure the proxy to forward it");
      } catch (error) {
        destroy();
        throw error;
      }
      return {
        ...compareAndSwap(new LeaseService(client, namespace), { name: store.name, timeBound }),
        isOpen: true,
        ping: async () => void (await client.send({ method: "GET", path, accepted: [404] })),
        doctor: async () => findings(client, namespace, await credentials.get()),
        close: destroy,
        destroy,
      };
    },
  };
  return leaseTable(store, checked);
}
