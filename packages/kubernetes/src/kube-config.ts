import { LockError } from "@holdfast/core";
import { driverError, driverExport, redactedMessage } from "@holdfast/core/provider";
import type { KubernetesClient, KubernetesOptions } from "./kubernetes-options.ts";

/** The members of the driver's `KubeConfig` that this package uses. */
interface KubeConfig extends KubernetesClient {
  loadFromDefault(): void;
  loadFromFile(path: string): void;
  setCurrentContext(name: string): void;
}

/** What `loadFromDefault` selects if it finds no configuration. */
const FALLBACK_SERVER = "http://localhost:8080";

/** Rejects with `CONFIG_INVALID` if the driver cannot be loaded. */
export async function loadDriver(): Promise<new () => KubeConfig> {
  try {
    return driverExport(await import("@kubernetes/client-node"), "KubeConfig");
  } catch (cause) {
    throw driverError("kubernetes", "@kubernetes/client-node", cause);
  }
}

/** Reads the kubeconfig or the pod's service account. Rejects with `CONFIG_INVALID`. */
export async function loadKubeConfig({
  kubeconfig,
  context,
}: KubernetesOptions): Promise<KubernetesClient> {
  const config = new (await loadDriver())();
  try {
    if (kubeconfig === undefined) config.loadFromDefault();
    else config.loadFromFile(kubeconfig);
  } catch (error) {
    // The further lines of a YAML error quote the file, which contains credentials.
    const [reason] = String(Object(error).message).split("\n");
    throw configError(`cannot read the kubeconfig: ${redactedMessage(new Error(reason))}`);
  }
  if (context !== undefined) config.setCurrentContext(context);
  const cluster = config.getCurrentCluster();
  if (cluster?.server === FALLBACK_SERVER && !cluster.skipTLSVerify) {
    throw configError(
      "found no kubeconfig and no service account; set KUBECONFIG, or automountServiceAccountToken on the pod",
    );
  }
  return config;
}

export function configError(text: string): LockError {
  return new LockError("CONFIG_INVALID", `kubernetes: ${text}`);
}
