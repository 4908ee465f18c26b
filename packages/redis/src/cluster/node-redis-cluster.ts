import { type Ending, onClientEnd } from "../driver/client-end.ts";
import { type OwnedNodeRedis, ownNodeRedis } from "../driver/own-client.ts";
import {
  addressesInUrl,
  addressOf,
  type ClusterAccess,
  type Endpoint,
  endpointOf,
  notConnected,
} from "./cluster-access.ts";

/** The client that node-redis keeps for one node. */
interface NodeRedisNode {
  readonly options?: object | undefined;
  duplicate(options?: object): OwnedNodeRedis;
}

/** The result of `createCluster()` in node-redis (`redis`) 4, 5 or 6. */
export interface NodeRedisCluster extends Ending {
  readonly isOpen: boolean;
  readonly masters: readonly { readonly host: string; readonly port: number }[];
  readonly _options?: object;
  // biome-ignore lint/suspicious/noExplicitAny: the driver's node type has more fields than `masters` declares.
  nodeClient(node: any): Promise<NodeRedisNode> | NodeRedisNode;
}

/** Behind a TLS proxy, several nodes can have the same host and port, and differ only in `servername`. */
interface Route extends Partial<Endpoint> {
  readonly servername?: string;
}

interface NodeOptions {
  readonly url?: string;
  readonly socket?: Route;
}

/** Version 4 does not expose these options. */
interface ClusterOptions {
  readonly rootNodes?: readonly NodeOptions[];
  readonly nodeAddressMap?:
    | Readonly<Record<string, Route>>
    | ((address: string) => Route | undefined);
  readonly keyPrefix?: string | Buffer;
}

/** Opens connections with the current settings of a node-redis cluster client. */
export function nodeRedisAccess(cluster: NodeRedisCluster): ClusterAccess {
  const { rootNodes = [], nodeAddressMap, keyPrefix }: ClusterOptions = cluster._options ?? {};
  const mapAddress = (address: string): string => {
    if (cluster._options !== undefined) {
      const route =
        typeof nodeAddressMap === "function" ? nodeAddressMap(address) : nodeAddressMap?.[address];
      return route ? routeText(route) : address;
    }
    // node-redis 4 does not expose `nodeAddressMap`, so read the mapped address from its connection to the node.
    const client = clientOf(cluster.masters.find((master) => addressOf(master) === address));
    return client === undefined ? address : routeText(socketOf(client));
  };
  let template: NodeRedisNode | undefined;
  const currentTemplate = (): NodeRedisNode | undefined => {
    template = cluster.masters.map(clientOf).find(Boolean) ?? template;
    return template;
  };
  const roots = rootNodes.flatMap(({ url, socket = {} }) =>
    url === undefined ? routeText(socket) : addressesInUrl(url),
  );
  return {
    keyPrefix: String(keyPrefix ?? ""),
    configured: roots,
    get isEnded() {
      return !cluster.isOpen;
    },
    async seeds() {
      if (cluster._options === undefined || currentTemplate() === undefined) {
        // With `minimizeConnections`, the driver creates its node clients on demand.
        const clients = cluster.masters.map(async (master) => await cluster.nodeClient(master));
        await Promise.any(clients).catch(() => undefined);
      }
      return [...cluster.masters.map((master) => mapAddress(addressOf(master))), ...roots];
    },
    mapAddress,
    async open(address) {
      const node = currentTemplate();
      if (node === undefined) throw notConnected();
      const client = node.duplicate({
        socket: { ...socketOf(node), ...routeOf(address), reconnectStrategy: false },
        disableOfflineQueue: true,
        // Closing a connection would otherwise clear the application's cache.
        clientSideCache: undefined,
      });
      return ownNodeRedis(client);
    },
    onEnd: (listener) => onClientEnd(cluster, ["disconnect"], listener),
  };
}

/** Returns a node's existing client. Version 4 stores a promise there while it connects. */
function clientOf(node: object | undefined): NodeRedisNode | undefined {
  const { client }: { readonly client?: NodeRedisNode | Promise<unknown> } = node ?? {};
  return client !== undefined && "duplicate" in client ? client : undefined;
}

function socketOf({ options }: NodeRedisNode): Route {
  return (options as NodeOptions | undefined)?.socket ?? {};
}

/** Formats `host:port`, or `servername@host:port`. */
function routeText(route: Route): string {
  return route.servername ? `${route.servername}@${addressOf(route)}` : addressOf(route);
}

function routeOf(text: string): Route {
  const at = text.indexOf("@");
  return { ...endpointOf(text.slice(at + 1)), ...(at !== -1 && { servername: text.slice(0, at) }) };
}
