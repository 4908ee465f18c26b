import type { OwnClient } from "../driver/own-client.ts";

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Opens connections that never reconnect, because the master must be resolved again for each connection. */
export interface Connector {
  openSentinel(address: Address): OwnClient;
  /** `address` is the one that the sentinels report, before any address mapping. */
  openMaster(address: Address): OwnClient;
}

/** How to reach a Sentinel deployment: taken from a URL or from a user-supplied client. */
export interface SentinelAccess {
  readonly masterName: string;
  /** The configured sentinels. Majorities are counted over this list. */
  readonly sentinels: readonly Address[];
  /** The client's key prefix, if the connections opened here do not apply it. */
  readonly keyPrefix: string;
  /** Sentinels that the user's driver has discovered. Used only if no configured sentinel replies. */
  discovered(): readonly Address[];
  connector(): Promise<Connector>;
  /** Whether the user has closed the client. */
  isEnded(): boolean;
  /** Calls `reset` when the client is closed or selects another database. Returns a function that stops listening. */
  onReset(reset: () => void): () => void;
}

export function formatAddress({ host, port }: Address): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/** `natMap` of ioredis, or `nodeAddressMap` of node-redis. */
export type AddressMap =
  Readonly<Record<string, Address>> | ((address: string) => Address | null | undefined);

export function mapAddress(address: Address, map: AddressMap | undefined): Address {
  const key = `${address.host}:${address.port}`;
  return (typeof map === "function" ? map(key) : map?.[key]) || address;
}
