import { offerAdapter } from "@holdfast/core/provider";
import { loadDriver } from "./kube-config.ts";
import { kubernetes } from "./kubernetes-provider.ts";

export type { KubernetesClient, KubernetesOptions } from "./kubernetes-options.ts";
export { kubernetes } from "./kubernetes-provider.ts";

// Lets `connectLocks` find this adapter in a bundle, where it cannot resolve the package.
offerAdapter("@holdfast/kubernetes", { kubernetes, loadDriver });
