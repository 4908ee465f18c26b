/** Options of every backend that stores leases in a database table. */
export const LEASE_TABLE_FIELDS = {
  /** Prefix of every lock name. Default: none. */
  prefix: {
    type: "string",
    maxLength: 64,
    pattern: "^\\P{Cc}*$",
    patternErrorMessage: "without control characters",
    description: "Prefix of every lock name. Default: none.",
  },
  /** How long an unused row is kept, in milliseconds. Default: 3600000. */
  retentionMs: {
    type: "integer",
    minimum: 1_000,
    maximum: 31_536_000_000,
    description: "How long an unused row is kept, in milliseconds. Default: 3600000.",
  },
  /** How many processes that wait for one lock are queued in FIFO order. Default: 8. */
  maxQueued: {
    type: "integer",
    minimum: 1,
    maximum: 1_000,
    description: "How many processes that wait for one lock are queued in FIFO order. Default: 8.",
  },
} as const;

/** Options of lease tables in SQL databases. */
export const SQL_TABLE_FIELDS = {
  /** Name of the lock table. Default: `holdfast_locks`. */
  table: {
    type: "string",
    maxLength: 63,
    description: "Name of the lock table. Default: `holdfast_locks`.",
  },
} as const;
