import type { EtcdClient } from "../protocol/etcd-client.ts";

/** Values of gRPC's `connectivityState`. */
export const CONNECTING = 1;
export const READY = 2;

interface Service {
  getChannel(): { getConnectivityState(tryToConnect: boolean): number };
}

/** The private member in which etcd3 1.x keeps the channels to one host. */
export interface HostChannels {
  readonly cachedServices: Readonly<Record<string, Service>>;
}

export function hasChannelIn({ cachedServices }: HostChannels, state: number): boolean {
  const services = Object.values(cachedServices);
  return services.some((service) => service.getChannel().getConnectivityState(false) === state);
}

/** True if the client's next call must first open a connection. */
export function isDisconnected(client: EtcdClient): boolean {
  const { pool } = client as { readonly pool?: { readonly hosts?: readonly HostChannels[] } };
  return pool?.hosts?.some((host) => hasChannelIn(host, READY)) === false;
}
