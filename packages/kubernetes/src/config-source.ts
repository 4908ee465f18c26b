import { readFileSync } from "node:fs";
import { configError, type KubeConfig, loadKubeConfig } from "./kube-config.ts";
import type { KubernetesOptions } from "./kubernetes-options.ts";

interface Loaded {
  readonly config: KubeConfig;
  /** The context's cluster, user and certificate files, before the driver adds tokens to the user. */
  readonly settings: string;
}

/** Keeps the loaded kubeconfig, in which the driver caches the tokens of plugins. */
export class ConfigSource {
  readonly #options: KubernetesOptions;
  #loaded: Loaded | undefined;
  /** The first context that was loaded. Following `kubectl config use-context` would move held locks to another cluster. */
  #context: string | undefined;

  constructor(options: KubernetesOptions) {
    this.#options = options;
  }

  /** Rejects with `CONFIG_INVALID` or a `TokenFileError`. */
  async get(): Promise<KubeConfig> {
    this.#loaded ??= await this.#load();
    return this.#loaded.config;
  }

  discard(): void {
    this.#loaded = undefined;
  }

  /** Returns true if the context's settings have changed. Ignores an invalid file, which may be partly written. */
  async reloadIfChanged(): Promise<boolean> {
    const previous = this.#loaded;
    if (previous === undefined) return false;
    const next = await this.#load().catch(() => previous);
    if (this.#loaded !== previous || next.settings === previous.settings) return false;
    this.#loaded = next;
    return true;
  }

  async #load(): Promise<Loaded> {
    const kept = this.#context === undefined ? {} : { context: this.#context };
    const config = await loadKubeConfig({ ...this.#options, ...kept });
    const cluster = config.getCurrentCluster();
    if (cluster) this.#context = config.getCurrentContext();
    else if (this.#context !== undefined) {
      throw configError(
        `the kubeconfig no longer has the context ${JSON.stringify(this.#context)} or its cluster; restore it, or restart the process`,
      );
    }
    const user = config.getCurrentUser();
    const files = [cluster?.caFile, user?.certFile, user?.keyFile].map(contentOf);
    return { config, settings: JSON.stringify([cluster, user, files]) };
  }
}

/** The driver reports an unreadable file when it applies the credentials. */
function contentOf(file: string | undefined): string | undefined {
  try {
    return file && readFileSync(file, "base64");
  } catch {
    return undefined;
  }
}
