import type { Certificate } from "../harness/certificate.ts";

export interface EtcdOptions {
  /** Requires TLS and a client certificate, which are new unless one is given. `server.trust` holds the client's credentials. */
  readonly tls?: boolean | Certificate;
  /** Issues JWT authentication tokens, as recommended for production, instead of simple tokens. */
  readonly hasJwt?: boolean;
  /** Additional command-line arguments, for example `["--max-txn-ops", "16"]`. */
  readonly args?: readonly string[];
}
