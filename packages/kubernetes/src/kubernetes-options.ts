import {
  LEASE_TABLE_KEYS,
  type LeaseTableOptions,
  withUrlOptions,
} from "@holdfast/core/lease-table";
import { checkKeys } from "@holdfast/core/provider";

/** A loaded `KubeConfig` of `@kubernetes/client-node`. */
export interface KubernetesClient {
  getCurrentCluster(): {
    readonly server: string;
    readonly skipTLSVerify?: boolean;
    readonly proxyUrl?: string;
  } | null;
  applyToHTTPSOptions(options: object): Promise<void>;
}

/** The options of `kubernetes()`. Set either `namespace` or `url`. */
export interface KubernetesOptions extends LeaseTableOptions {
  /** The namespace of the Leases, which must exist. */
  readonly namespace?: string | undefined;
  /** `kubernetes://NAMESPACE`. Its query can set `kubeconfig`, `context`, `server` and `prefix`. */
  readonly url?: string | undefined;
  /** The path of a kubeconfig file. Default: `KUBECONFIG`, `~/.kube/config` or the pod's service account, in that order. */
  readonly kubeconfig?: string;
  /** The context in the kubeconfig. Default: its current context. */
  readonly context?: string;
  /** The `https://` address of the API server, like `kubectl --server`. Default: the address in the kubeconfig. */
  readonly server?: string;
  /** Your own `KubeConfig`, instead of `kubeconfig` and `context`. */
  readonly client?: KubernetesClient;
  /**
   * The largest difference between the clocks of the API servers, in milliseconds (0 to 60,000). A lease that is not
   * released ends this much later. Default: 1,000.
   */
  readonly skewMs?: number;
}

type CheckedOptions = KubernetesOptions & { readonly namespace: string };

const URL_KEYS = ["kubeconfig", "context", "server"] as const;
const KEYS = ["namespace", "url", "client", "skewMs", ...URL_KEYS, ...LEASE_TABLE_KEYS];
/** An RFC 1123 label. */
const NAMESPACE = /^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/;

/** Validates the options without connecting or reading a file. Throws a `TypeError` or `RangeError`. */
export function checkedOptions(given: KubernetesOptions): CheckedOptions {
  checkKeys(given, "kubernetes(options)", KEYS);
  const options = withUrlOptions(given, [...URL_KEYS, "prefix"]);
  const { client, kubeconfig, context, server } = options;
  for (const key of URL_KEYS) {
    const value = options[key];
    if (value !== undefined && (typeof value !== "string" || value === "")) {
      throw new TypeError(`${key} must be a non-empty string`);
    }
  }
  if (server !== undefined && !(/^https:\/\/[^@?#]+$/.test(server) && URL.canParse(server))) {
    throw new TypeError("server must have the form https://host:port");
  }
  if (client !== undefined && typeof client?.applyToHTTPSOptions !== "function") {
    if (client instanceof Promise) throw new TypeError("client is a promise; await it");
    throw new TypeError("client must be a KubeConfig of @kubernetes/client-node");
  }
  if (client !== undefined && (kubeconfig ?? context) !== undefined) {
    throw new TypeError("kubeconfig and context do not apply to client; configure it instead");
  }
  return { ...options, namespace: namespaceOf(options) };
}

function namespaceOf({ namespace, url }: KubernetesOptions): string {
  if ((url === undefined) === (namespace === undefined)) {
    const problem = url === undefined ? "both are undefined" : "not both";
    throw new TypeError(`kubernetes() requires either namespace or url, but ${problem}`);
  }
  const name = url === undefined ? namespace : /^kubernetes:\/\/([^/?]*)\/?$/i.exec(url)?.[1];
  if (name === undefined) {
    throw new TypeError(
      "url must be kubernetes://NAMESPACE, with no parameters except kubeconfig, context, server and prefix",
    );
  }
  if (typeof name !== "string" || !NAMESPACE.test(name)) {
    throw new RangeError(
      "the namespace must consist of 1 to 63 lowercase letters, digits and hyphens",
    );
  }
  return name;
}
