import { LockError } from "@holdfast/core";
import { driverError, driverExport, TimeLimit } from "@holdfast/core/provider";
import type { EtcdHostsOptions, EtcdSettings } from "../etcd-options.ts";
import type { EtcdClient } from "../protocol/etcd-client.ts";
import { manageConnection } from "./host-connection.ts";

/** A policy without retries. The driver's default policy can repeat a transaction that was already applied. */
const ONCE = { execute: async (work: () => unknown): Promise<unknown> => work() };

/** The options of the `Etcd3` constructor. */
export interface DriverOptions {
  readonly hosts?: string | readonly string[];
  readonly auth?: object | undefined;
}

/** Opens one client per host. Rejects with CONFIG_INVALID if etcd3 is missing or the certificates are invalid. */
export async function openClients(
  urls: readonly string[],
  { auth, tls }: EtcdHostsOptions,
  settings: EtcdSettings,
): Promise<readonly EtcdClient[]> {
  const Etcd3 = await loadDriver();
  const credentials = tls && {
    rootCertificate: bytesOf(tls.ca),
    privateKey: bytesOf(tls.key),
    certChain: bytesOf(tls.cert),
  };
  const options = { auth, credentials };
  return urls.map((hosts) => createClient(Etcd3, { ...options, hosts }, settings));
}

/** Moves the client whose member responds first to the front. Keeps the order if none responds in time. */
export async function respondingFirst(
  clients: readonly EtcdClient[],
  { clock, commandTimeoutMs, connectTimeoutMs, prefix }: EtcdSettings,
): Promise<readonly EtcdClient[]> {
  if (clients.length === 1) return clients;
  const options = { deadline: clock.wallMs() + connectTimeoutMs };
  const read = { key: Buffer.from(`${prefix}/`) };
  const reads = clients.map((client, at) => client.kv.range(read, options).then(() => at));
  const responding = Promise.any(reads).catch(() => 0);
  const first = await new TimeLimit(clock, commandTimeoutMs).within(responding, () => 0);
  return [...clients.slice(first), ...clients.slice(0, first)];
}

export function createClient(
  Etcd3: Etcd3Constructor,
  { auth, ...options }: DriverOptions,
  settings: EtcdSettings,
): EtcdClient {
  const callOptions = () => ({ deadline: settings.clock.wallMs() + settings.connectTimeoutMs });
  const faultHandling = { host: () => ONCE, global: ONCE };
  let client: EtcdClient;
  try {
    client = new Etcd3({ ...options, faultHandling, auth: auth && { callOptions, ...auth } });
  } catch (cause) {
    const message =
      "etcd: tls.cert and tls.key must be a matching PEM-encoded certificate and private key";
    throw new LockError("CONFIG_INVALID", message, { cause });
  }
  manageConnection(client, settings);
  return client;
}

export type Etcd3Constructor = new (options: object) => EtcdClient;

/** Rejects with `CONFIG_INVALID` if etcd3 cannot be loaded. */
export async function loadDriver(): Promise<Etcd3Constructor> {
  try {
    // etcd3 reads .proto files next to its sources, so it cannot be bundled.
    return driverExport(await import(/* webpackIgnore: true */ "etcd3"), "Etcd3");
  } catch (cause) {
    throw driverError("etcd", "etcd3", cause);
  }
}

function bytesOf(pem: string | Buffer | undefined): Buffer | null {
  return pem === undefined ? null : Buffer.from(pem);
}
