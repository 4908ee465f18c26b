import type { QuorumOptions } from "@holdfast/core";
import { checkKeys } from "@holdfast/core/provider";
import type { RedisClient, RedisClientOptions, RedisUrlOptions } from "@holdfast/redis";

/** Options shared by both forms of `redlock()`. Durations are integers in milliseconds. */
export interface RedlockCommonOptions
  extends Pick<
      RedisClientOptions,
      "prefix" | "lockPrefix" | "commandTimeoutMs" | "connectTimeoutMs" | "clock" | "random"
    >,
    Pick<
      QuorumOptions,
      "ttlMsMax" | "restartGuardMs" | "memberTimeoutMs" | "proposalSlackMs" | "validityMsMin"
    > {
  /** Whether leases carry fencing tokens. Default: true. */
  readonly fencing?: boolean;
}

/** Options for user-supplied clients. The application connects and closes the clients. */
export interface RedlockClientsOptions extends RedlockCommonOptions {
  /** One client per server, from ioredis 5 or 6, or node-redis (`redis`) 4, 5 or 6. */
  readonly clients: readonly RedisClient[];
  readonly urls?: undefined;
}

/** Options for URLs. The provider connects on first use and disconnects on disposal. */
export interface RedlockUrlsOptions
  extends RedlockCommonOptions,
    Pick<RedisUrlOptions, "driver" | "tls"> {
  /** One URL per server, in the format that `redis({ url })` accepts. */
  readonly urls: readonly string[];
  readonly clients?: undefined;
}

/** Options for `redlock()`. Set either `clients` or `urls`. */
export type RedlockOptions = RedlockClientsOptions | RedlockUrlsOptions;

const REDIS_KEYS = [
  "prefix",
  "lockPrefix",
  "commandTimeoutMs",
  "connectTimeoutMs",
  "fencing",
  "ttlMsMax",
  "clock",
  "random",
] as const;
const URL_KEYS = ["driver", "tls"] as const;
const QUORUM_KEYS = [
  "fencing",
  "ttlMsMax",
  "restartGuardMs",
  "memberTimeoutMs",
  "proposalSlackMs",
  "validityMsMin",
  "clock",
  "random",
] as const;

const KNOWN: readonly string[] = [
  ...new Set(["clients", "urls", ...REDIS_KEYS, ...URL_KEYS, ...QUORUM_KEYS]),
];

/** The options for each `redis()` member and for `quorum()`. */
export interface RedlockPlan {
  readonly members: readonly (RedisClientOptions | RedisUrlOptions)[];
  readonly quorum: QuorumOptions;
}

/**
 * Splits the options between `redis()` and `quorum()`, which validate the values. Throws a
 * `TypeError` for an unknown option or an invalid server list.
 */
export function redlockPlan(options: RedlockOptions): RedlockPlan {
  checkKeys(options, "redlock(options)", KNOWN);
  if ((options.clients === undefined) === (options.urls === undefined)) {
    const problem = options.urls === undefined ? "both are undefined" : "not both";
    throw new TypeError(`redlock() requires either clients or urls, but ${problem}`);
  }
  const common = picked(options, REDIS_KEYS);
  const quorum = { name: "redlock", ...picked(options, QUORUM_KEYS) };
  if (options.clients !== undefined) {
    if ("driver" in options || "tls" in options) {
      throw new TypeError("driver and tls apply only to urls; set them on the clients instead");
    }
    checkList(options.clients, "clients");
    return { members: options.clients.map((client) => ({ ...common, client })), quorum };
  }
  checkList(options.urls, "urls");
  const own = picked(options, URL_KEYS);
  return { members: options.urls.map((url) => ({ ...common, ...own, url })), quorum };
}

/** Copies the listed options, omitting undefined values so that their defaults apply. */
function picked<Options extends object, Key extends keyof Options>(
  options: Options,
  keys: readonly Key[],
): Partial<Pick<Options, Key>> {
  const given = keys.filter((key) => options[key] !== undefined);
  return Object.fromEntries(given.map((key) => [key, options[key]])) as Partial<Pick<Options, Key>>;
}

function checkList(list: unknown, parameter: string): void {
  if (!Array.isArray(list) || list.length === 0) {
    throw new TypeError(
      `${parameter} must be an array with one entry per server; three or five are recommended`,
    );
  }
  for (const [index, one] of list.entries()) {
    if (one === undefined) throw new TypeError(`${parameter}[${index}] is undefined`);
    const first = list.indexOf(one);
    if (first === index) continue;
    throw new TypeError(
      `${parameter}[${index}] duplicates ${parameter}[${first}]; list each server once`,
    );
  }
}
