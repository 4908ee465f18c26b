/** Options common to all network backends. */
export const COMMAND_FIELDS = {
  /**
   * Timeout of each request to a server, in milliseconds. Default: 1000 on Redis, Redlock and PostgreSQL advisory
   * locks, otherwise 2000.
   */
  commandTimeoutMs: {
    type: "integer",
    minimum: 10,
    maximum: 60_000,
    description:
      "Timeout of each request to a server, in milliseconds. Default: 1000 on Redis, Redlock and PostgreSQL advisory locks, otherwise 2000.",
  },
  /** Timeout for connecting to a server, in milliseconds. Default: 10000. */
  connectTimeoutMs: {
    type: "integer",
    minimum: 10,
    maximum: 60_000,
    description: "Timeout for connecting to a server, in milliseconds. Default: 10000.",
  },
} as const;
