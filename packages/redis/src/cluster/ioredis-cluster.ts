import type { LockError } from "@holdfast/core";
import { faultError } from "@holdfast/core/provider";
import { type Ending, onClientEnd } from "../driver/client-end.ts";
import { needsAddress } from "../driver/connection-fault.ts";
import { ownIoredis } from "../driver/own-client.ts";
import type { IoredisClient } from "../driver/redis-client.ts";
import { classifyError } from "../protocol/classify-error.ts";
import {
  type AddressMap,
  addressesInUrl,
  addressOf,
  applyAddressMap,
  type ClusterAccess,
  endpointOf,
  notConnected,
} from "./cluster-access.ts";

/** The client that ioredis keeps for one node. */
interface IoredisNode {
  readonly options: { readonly host?: string | undefined; readonly port?: number | undefined };
  duplicate(options?: object): IoredisClient;
}

/** A `Cluster` of ioredis 5 or 6. */
export interface IoredisCluster extends Ending {
  readonly isCluster: boolean;
  readonly status: string;
  readonly options: object;
  nodes(role?: "all"): readonly IoredisNode[];
  connect(): Promise<unknown>;
}

const CREDENTIAL_KEYS = ["username", "password"] as const;
type Credentials = Partial<Record<(typeof CREDENTIAL_KEYS)[number], unknown>>;

interface ClusterOptions {
  readonly natMap?: AddressMap;
  readonly keyPrefix?: string;
  readonly redisOptions?: Credentials;
}

/** The events that ioredis emits when a cluster client closes. */
const CLOSING: readonly string[] = ["disconnecting", "end"];
/** `ready` would never follow `connect` if the user may not run CLUSTER INFO, which Holdfast does not need. */
const DISCOVERY_ENDS: readonly string[] = ["connect", "close", "end"];

const CONNECTION_OPTIONS = {
  // Holdfast's keys already contain the prefix.
  keyPrefix: "",
  readOnly: false,
  lazyConnect: false,
  retryStrategy: null,
  enableOfflineQueue: false,
  autoResendUnfulfilledCommands: false,
  maxRetriesPerRequest: 0,
} as const;

/** Opens connections with the current settings of an ioredis cluster client. */
export function ioredisAccess(cluster: IoredisCluster): ClusterAccess {
  const options = cluster.options as ClusterOptions;
  const initial = { ...options.redisOptions };
  // ioredis lists no nodes while it reconnects, so the last node used is kept as a fallback.
  let template: IoredisNode | undefined;
  const templateFor = (address: string): IoredisNode => {
    const nodes = cluster.nodes("all");
    template = nodes.find((node) => addressOf(node.options) === address) ?? nodes[0] ?? template;
    if (template === undefined) throw notConnected();
    return template;
  };
  // Applications rotate credentials in `redisOptions`, in each node's options, or in both.
  const credential = (key: keyof Credentials, address: string): unknown => {
    const current = options.redisOptions?.[key];
    return current === initial[key] ? (templateFor(address).options as Credentials)[key] : current;
  };
  return {
    keyPrefix: options.keyPrefix ?? "",
    configured: startupAddresses(cluster),
    get isEnded() {
      return isClosed(cluster);
    },
    async seeds() {
      if (template === undefined) await firstNodes(cluster);
      const nodes = cluster.nodes("all");
      template ??= nodes[0];
      const known = nodes.map((node) => addressOf(node.options));
      return [...known, ...startupAddresses(cluster)];
    },
    mapAddress: (address) => applyAddressMap(address, options.natMap),
    async open(address) {
      const client = templateFor(address).duplicate({
        ...CONNECTION_OPTIONS,
        ...endpointOf(address),
        username: credential("username", address),
        password: credential("password", address),
      });
      // A subscriber connection copies these options later, possibly after another rotation.
      for (const key of CREDENTIAL_KEYS) {
        const get = (): unknown => credential(key, address);
        Object.defineProperty((client as { options?: object }).options, key, { get });
      }
      return ownIoredis(client);
    },
    // A client that never used its connections stays in `disconnecting` and never emits `end`.
    onEnd: (listener) =>
      onClientEnd(cluster, CLOSING, () => {
        if (cluster.status === "end" || isClosedByUser(cluster)) listener();
      }),
  };
}

function isClosed(cluster: IoredisCluster): boolean {
  return (
    cluster.status === "end" || (cluster.status === "disconnecting" && isClosedByUser(cluster))
  );
}

/** ioredis also enters `disconnecting` on its own, to reconnect after a failed ready check. */
function isClosedByUser(cluster: IoredisCluster): boolean {
  return (cluster as { readonly manuallyClosing?: boolean }).manuallyClosing === true;
}

/** The addresses passed to `new Cluster()`. They may include a DNS name that stays valid when nodes are replaced. */
function startupAddresses(cluster: IoredisCluster): readonly string[] {
  const { startupNodes } = cluster as { readonly startupNodes?: unknown };
  if (!Array.isArray(startupNodes)) return [];
  return startupNodes.flatMap((node: object | string | number) => {
    if (typeof node === "object") return addressOf(node);
    return /^\d+$/.test(`${node}`) ? addressOf({ port: node }) : addressesInUrl(`${node}`);
  });
}

/** Waits for a new client to find its nodes. Rejects with the last node error if it finds none. */
async function firstNodes(cluster: IoredisCluster): Promise<void> {
  if (cluster.nodes("all").length > 0) return;
  if (cluster.status === "wait") cluster.connect().catch(() => {});
  await new Promise<void>((resolve, reject) => {
    let refusal: LockError | undefined;
    const refused = (...[error, address]: readonly unknown[]): void => {
      const fault = classifyError(error);
      const text = needsAddress(fault) ? `${fault.text} (${address})` : fault.text;
      refusal = faultError("redis", { ...fault, text }, { outcome: "not-applied" });
    };
    const done = (): void => {
      for (const event of DISCOVERY_ENDS) cluster.off(event, done);
      cluster.off("node error", refused);
      if (refusal === undefined || cluster.nodes("all").length > 0) resolve();
      else reject(refusal);
    };
    for (const event of DISCOVERY_ENDS) cluster.on(event, done);
    cluster.on("node error", refused);
  });
}
