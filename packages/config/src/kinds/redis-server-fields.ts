/** Options common to Redis and Redlock. */
export const REDIS_SERVER_FIELDS = {
  /** Prefix of every key. Default: `holdfast:`. */
  prefix: {
    type: "string",
    maxLength: 128,
    pattern: "^[^{}\\p{Cc}]*$",
    patternErrorMessage: "without braces or control characters",
    description: "Prefix of every key. Default: `holdfast:`.",
  },
  /** Driver package. Default: the first of ioredis, redis and iovalkey that is installed. */
  driver: {
    type: "string",
    enum: ["ioredis", "redis", "iovalkey"],
    description:
      "Driver package. Default: the first of ioredis, redis and iovalkey that is installed.",
  },
} as const;
