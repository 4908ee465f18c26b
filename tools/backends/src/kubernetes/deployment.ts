import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type KubernetesServer, startKubernetes, until } from "@holdfast/test-servers";
import { type Deployment, deploymentOf } from "../fixture.ts";
import { socketsOf } from "../kernel-sockets.ts";

export const NAMESPACE = "locks";
export const ROLE = "holdfast-locks";
export const USER = "locker";
export const RBAC_PATH: string = `/apis/rbac.authorization.k8s.io/v1/namespaces/${NAMESPACE}`;
const READY_MS_MAX = 90_000;

export interface KubernetesDeployment extends Deployment {
  readonly api: KubernetesServer;
  /** The path of a kubeconfig for a user that has only the Role of `holdfast schema`. */
  readonly kubeconfig: string;
  /** The connections that the API server has to itself. */
  readonly ownConnectionCount: number;
}

/** Starts an API server. The URL names its own kubeconfig, so no client reads the machine's configuration. */
export async function startDeployment(): Promise<KubernetesDeployment> {
  // On a busy machine, loading the driver at the first request could exceed the connect timeout.
  await import("@kubernetes/client-node");
  const api = await startKubernetes();
  const ownConnectionCount = socketsOf(api.address)?.open ?? 0;
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-kubeconfig-"));
  const kubeconfig = path.join(folder, "config");
  // Proxies replace the address in the URL.
  const url = `kubernetes://${NAMESPACE}?kubeconfig=${encodeURIComponent(kubeconfig)}&server=${api.url}`;
  const base = deploymentOf(url, [api, api.etcd]);
  async function dispose(): Promise<void> {
    await base[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true, force: true });
  }
  try {
    writeFileSync(kubeconfig, api.kubeconfig({ token: USER }));
    await createNamespace(api);
  } catch (error) {
    await dispose();
    throw error;
  }
  const isReady = () => api.send({ path: "/readyz" }).then(Boolean, () => false);
  return {
    ...base,
    api,
    kubeconfig,
    ownConnectionCount,
    ready: () => until("the API server is ready", isReady, READY_MS_MAX),
    [Symbol.asyncDispose]: dispose,
  };
}

async function createNamespace(api: KubernetesServer): Promise<void> {
  const { kubernetes } = await import("@holdfast/kubernetes");
  const role = kubernetes({ namespace: NAMESPACE }).schema();
  await api.send({
    method: "POST",
    path: "/api/v1/namespaces",
    body: { metadata: { name: NAMESPACE } },
  });
  await api.send({ method: "POST", path: `${RBAC_PATH}/roles`, body: role });
  await api.bindRole(NAMESPACE, ROLE, USER);
}
