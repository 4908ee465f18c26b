import { LockError } from "@holdfast/core";
import { addressInUrl } from "@holdfast/core/provider";
import { type Client, createClient } from "./mongodb-client.ts";

/** Provides the `MongoClient` for each connection of the store. */
interface ClientSource {
  /** The configured hosts, for error messages. */
  readonly address: string | undefined;
  get(connectTimeoutMs: number): Promise<Client> | Client;
  /** The size of the pool if the application shares it, otherwise infinity. */
  readonly poolSize: number;
  /** Closes the current client if the provider owns it. The next `get` creates another. */
  discard(): Promise<void>;
}

export function ownClient(url: string, tls: object | undefined): ClientSource {
  let current: Promise<Client> | undefined;
  let closed: Promise<unknown> = Promise.resolve();
  return {
    address: addressInUrl(url),
    poolSize: Number.POSITIVE_INFINITY,
    get(connectTimeoutMs) {
      current ??= createClient(url, {
        // The driver must give up first, because its error explains why no server was found.
        serverSelectionTimeoutMS: Math.ceil(connectTimeoutMs * 0.9),
        connectTimeoutMS: connectTimeoutMs,
        // Detects a new primary well within a lease's TTL. The driver's default is 10 seconds.
        heartbeatFrequencyMS: 2_000,
        ...(namesCertificates(url) && { tls: true }),
        ...(tls && { tls: true, ...tls }),
      });
      return current;
    },
    async discard() {
      const closing = current?.then((client) => client.close()).catch(() => undefined);
      current = undefined;
      closed = Promise.all([closed, closing]).then(() => undefined);
      await closed;
    },
  };
}

/** The driver would ignore these files and connect without TLS. Other MongoDB drivers enable TLS for them. */
function namesCertificates(url: string): boolean {
  return /[?&]tls(CA|CertificateKey|CRL)File=/i.test(url) && !/[?&](tls|ssl)=/i.test(url);
}

export function sharedClient(client: Client): ClientSource {
  const { srvHost, hosts, maxPoolSize } = Object(Object(client).options);
  return {
    address: srvHost ?? hosts?.join(","),
    poolSize: maxPoolSize || Number.POSITIVE_INFINITY,
    get() {
      // `connect` would reopen a closed client, which would then keep the process alive. The driver has no public flag.
      const { s: state, topology } = Object(client);
      if (!state?.hasBeenClosed || topology) return client;
      throw new LockError(
        "PROVIDER_CLOSED",
        "mongodb: the client is closed; close the locks before the client",
      );
    },
    discard: () => Promise.resolve(),
  };
}
