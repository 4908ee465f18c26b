/** TLS options common to all network backends. */
export const TLS_FIELDS = {
  /** PEM-encoded certificates for TLS. Default: the authorities that Node.js trusts, and no client certificate. */
  tls: {
    type: "object",
    description:
      "PEM-encoded certificates for TLS. Default: the authorities that Node.js trusts, and no client certificate.",
    properties: {
      ca: { type: "string", maxLength: 1_000_000, writeOnly: true },
      cert: { type: "string", maxLength: 1_000_000, writeOnly: true },
      key: { type: "string", maxLength: 1_000_000, writeOnly: true },
    },
    additionalProperties: false,
  },
} as const;

/** Sentinel and Cluster announce further addresses, which the certificates need not list. */
export const REDIS_TLS_FIELDS = {
  /**
   * PEM-encoded certificates for TLS and, only for Redis, the `servername` that certificates must list. Default: the
   * authorities that Node.js trusts, no client certificate, and each server's host name.
   */
  tls: {
    type: "object",
    description:
      "PEM-encoded certificates for TLS and, only for Redis, the `servername` that certificates must list. Default: the authorities that Node.js trusts, no client certificate, and each server's host name.",
    properties: {
      ca: { type: "string", maxLength: 1_000_000, writeOnly: true },
      cert: { type: "string", maxLength: 1_000_000, writeOnly: true },
      key: { type: "string", maxLength: 1_000_000, writeOnly: true },
      servername: { type: "string", minLength: 1, maxLength: 253 },
    },
    additionalProperties: false,
  },
} as const;
