import { LockError } from "@holdfast/core";
import type { OwnClient } from "../driver/own-client.ts";

/** Connects to the nodes of a cluster, using a URL or the settings of a user-supplied client. */
export interface ClusterAccess {
  /** The key prefix of the user's client, which Holdfast must add to its keys itself. */
  readonly keyPrefix: string;
  /** The `host:port` of the nodes in the URL or in the client's options. */
  readonly configured: readonly string[];
  /** True if the user's client is closed. */
  readonly isEnded: boolean;
  /** Returns the `host:port` of the configured nodes and of the nodes that the driver has found. */
  seeds(): Promise<readonly string[]>;
  /** Translates the address that a node announces into the address to connect to. */
  mapAddress(announced: string): string;
  /** Opens a dedicated connection that does not reconnect. */
  open(address: string): Promise<OwnClient>;
  /** Calls `listener` when the user's client closes. Returns a function that unsubscribes. */
  onEnd(listener: () => void): () => void;
}

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** The type of `natMap` in ioredis and `nodeAddressMap` in node-redis. */
export type AddressMap =
  Readonly<Record<string, Endpoint>> | ((address: string) => Endpoint | null | undefined);

const PORT_DEFAULT = 6379;

/** Splits `host:port`. The host may be an IPv6 address without brackets. */
export function endpointOf(address: string): Endpoint {
  const at = address.lastIndexOf(":");
  return { host: address.slice(0, at), port: Number(address.slice(at + 1)) };
}

/** Formats `host:port`, with the drivers' defaults for missing parts. */
export function addressOf(node: { readonly host?: unknown; readonly port?: unknown }): string {
  return `${node.host || "localhost"}:${node.port || PORT_DEFAULT}`;
}

/** Returns the address in a URL, whose scheme is optional, or an empty list if it is invalid. */
export function addressesInUrl(text: string): readonly string[] {
  const url = text.includes("://") ? text : `redis://${text}`;
  if (!URL.canParse(url)) return [];
  const { hostname, port } = new URL(url);
  return [addressOf({ host: hostname.replace(/^\[|\]$/g, ""), port })];
}

export function applyAddressMap(address: string, map: AddressMap | undefined): string {
  const endpoint = typeof map === "function" ? map(address) : map?.[address];
  return endpoint ? addressOf(endpoint) : address;
}

export function notConnected(): LockError {
  const message =
    "redis: the cluster client is not connected to any node; check its node addresses";
  return new LockError("BACKEND_UNAVAILABLE", message, { outcome: "not-applied" });
}
