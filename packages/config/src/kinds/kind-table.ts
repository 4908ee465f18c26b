import type { ConfigPath } from "../config-path.ts";
import type { LocksSettings } from "../locks-fields.ts";
import type { OptionsOf } from "../schema/options-of.ts";
import { plainUrl } from "../source/normalize-text.ts";
import type { BackendKind } from "./backend-kind.ts";
import { type BRIDGE_FIELDS, bridgeKind } from "./bridge-kind.ts";
import type { COMMAND_FIELDS } from "./command-fields.ts";
import { type DYNAMODB_FIELDS, dynamodbKind } from "./dynamodb-kind.ts";
import { type ETCD_FIELDS, etcdKind } from "./etcd-kind.ts";
import { type FILE_FIELDS, fileKind } from "./file-kind.ts";
import { type KUBERNETES_FIELDS, kubernetesKind } from "./kubernetes-kind.ts";
import type { LOCK_PREFIX_FIELDS } from "./lock-prefix-fields.ts";
import { memoryKind } from "./memory-kind.ts";
import { type MONGODB_FIELDS, mongodbKind } from "./mongodb-kind.ts";
import { mysqlKind } from "./mysql-kind.ts";
import { noopKind } from "./noop-kind.ts";
import { type POSTGRES_FIELDS, postgresKind } from "./postgres-kind.ts";
import { type POSTGRES_TABLE_FIELDS, postgresTableKind } from "./postgres-table-kind.ts";
import { type QUORUM_FIELDS, quorumKind } from "./quorum-kind.ts";
import { redisClusterKind } from "./redis-cluster-kind.ts";
import { type REDIS_FIELDS, redisKind, redisSocketKind } from "./redis-kind.ts";
import { redisSentinelKind } from "./redis-sentinel-kind.ts";
import type { REDIS_SERVER_FIELDS } from "./redis-server-fields.ts";
import { type REDLOCK_FIELDS, redlockKind } from "./redlock-kind.ts";
import type { LEASE_TABLE_FIELDS, SQL_TABLE_FIELDS } from "./table-fields.ts";
import type { REDIS_TLS_FIELDS } from "./tls-fields.ts";
import type { VOTE_FIELDS } from "./vote-fields.ts";
import { type ZOOKEEPER_FIELDS, zookeeperKind } from "./zookeeper-kind.ts";

/** All built-in backends. Register a new backend here, and add its options to `BackendOptions`. */
export const KINDS: readonly BackendKind[] = [
  memoryKind,
  fileKind,
  noopKind,
  redisKind,
  redisSocketKind,
  redisSentinelKind,
  redisClusterKind,
  redlockKind,
  postgresKind,
  postgresTableKind,
  mysqlKind,
  mongodbKind,
  dynamodbKind,
  etcdKind,
  zookeeperKind,
  kubernetesKind,
  quorumKind,
  bridgeKind,
];

/**
 * The URL and options of one backend. This type includes the options of all built-in backends;
 * `connectLocks` rejects options that do not apply to the URL's scheme.
 */
export interface BackendOptions
  extends LocksSettings,
    OptionsOf<typeof REDIS_FIELDS>,
    OptionsOf<typeof REDLOCK_FIELDS>,
    OptionsOf<typeof POSTGRES_FIELDS>,
    OptionsOf<typeof POSTGRES_TABLE_FIELDS>,
    OptionsOf<typeof LEASE_TABLE_FIELDS>,
    OptionsOf<typeof SQL_TABLE_FIELDS>,
    OptionsOf<typeof MONGODB_FIELDS>,
    OptionsOf<typeof DYNAMODB_FIELDS>,
    OptionsOf<typeof ETCD_FIELDS>,
    OptionsOf<typeof ZOOKEEPER_FIELDS>,
    OptionsOf<typeof KUBERNETES_FIELDS>,
    OptionsOf<typeof QUORUM_FIELDS, string | BackendOptions>,
    OptionsOf<typeof REDIS_SERVER_FIELDS>,
    OptionsOf<typeof FILE_FIELDS>,
    OptionsOf<typeof BRIDGE_FIELDS, string | BackendOptions>,
    OptionsOf<typeof LOCK_PREFIX_FIELDS>,
    OptionsOf<typeof VOTE_FIELDS>,
    OptionsOf<typeof COMMAND_FIELDS>,
    OptionsOf<typeof REDIS_TLS_FIELDS> {
  /** The backend URL, such as `redis://localhost:6379`. Its query can set further options. */
  readonly url: string;
}

/** The URL schemes of the built-in backends, without the trailing colon. */
export const BUILT_IN_SCHEMES: readonly string[] = KINDS.flatMap(({ schemes }) => schemes);

export function kindOf(scheme: string): BackendKind | undefined {
  return KINDS.find(({ schemes }) => schemes.includes(scheme));
}

/** Rewrites another tool's connection string to a built-in kind's URL, unless a third party implements its scheme. */
export function standardUrl(
  given: string,
  foreignSchemes: readonly string[],
  configPath: ConfigPath,
): string {
  const plain = plainUrl(given);
  const [scheme = ""] = plain.toLowerCase().split(":", 1);
  if (foreignSchemes.includes(scheme)) return given;
  return KINDS.reduce((text, kind) => kind.standardUrl?.(text, configPath) ?? text, plain);
}
