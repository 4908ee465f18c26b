export {
  type Direction,
  type FaultProxy,
  startFaultProxy,
  type Traffic,
} from "@holdfast/conformance";
export { browserProgram } from "./browser.ts";
export { type Certificate, createCertificate } from "./certificate.ts";
export { type ClockShim, clockShim } from "./clock-shim.ts";
export { ensureServers } from "./ensure-servers.ts";
export { EtcdCluster } from "./etcd-cluster.ts";
export type { EtcdOptions } from "./etcd-options.ts";
export type { EtcdServer } from "./etcd-server.ts";
export { dyingWithParent } from "./exit-guard.ts";
export { type FindServerOptions, findServer, type ServerAvailability } from "./find-server.ts";
export { freePort } from "./free-port.ts";
export type { LaunchPlan, ServerAddress } from "./launch-plan.ts";
export { launchServer } from "./launch-server.ts";
export type { LaunchedServer, RestartOptions } from "./launched-server.ts";
export type { PgBouncerOptions } from "./pgbouncer-options.ts";
export type { PostgresOptions } from "./postgres-options.ts";
export type { PostgresServer } from "./postgres-server.ts";
export { processTree } from "./process-tree.ts";
export type { ProgramKind } from "./program-kind.ts";
export { ProgramProcess } from "./program-process.ts";
export type { RedisCluster, SlotMove } from "./redis-cluster.ts";
export type { RedisOptions, RedisUser } from "./redis-options.ts";
export type { RedisSentinels } from "./redis-sentinels.ts";
export { RedisServer } from "./redis-server.ts";
export { type RespArgument, RespClient, type RespClientOptions } from "./resp-client.ts";
export type { RespReply } from "./resp-parser.ts";
export { type ServerCapabilities, serverCapabilities } from "./server-capabilities.ts";
export { ServerClock } from "./server-clock.ts";
export { ServerHandle } from "./server-handle.ts";
export type { ServerKind } from "./server-kind.ts";
export { LOCAL_PROGRAMS, type ServerKindName, serverKinds } from "./server-kinds.ts";
export type { ServerSource } from "./server-source.ts";
export { skipNote } from "./skip-note.ts";
export {
  type DynaliteBehavior,
  DynaliteServer,
  dynaliteKind,
  startDynalite,
} from "./start-dynalite.ts";
export { startEtcd } from "./start-etcd.ts";
export { type EtcdClusterOptions, startEtcdCluster } from "./start-etcd-cluster.ts";
export { startEtcdLearner } from "./start-etcd-learner.ts";
export { startEtcdProxy } from "./start-etcd-proxy.ts";
export { KubernetesServer, kubernetesKind, startKubernetes } from "./start-kubernetes.ts";
export {
  type MongodbReplicaSet,
  type MongodbServer,
  mongodbKind,
  startMongodb,
} from "./start-mongodb.ts";
export { type MysqlServer, mariadbKind, mysqlKind, startMysql } from "./start-mysql.ts";
export { startPgBouncer } from "./start-pgbouncer.ts";
export { startPostgres } from "./start-postgres.ts";
export { startRedis } from "./start-redis.ts";
export { type RedisClusterOptions, startRedisCluster } from "./start-redis-cluster.ts";
export { startRedisMany } from "./start-redis-many.ts";
export { startRedisSentinels } from "./start-redis-sentinels.ts";
export {
  startZookeeper,
  startZookeeperEnsemble,
  type ZookeeperEnsemble,
  type ZookeeperServer,
  zookeeperKind,
} from "./start-zookeeper.ts";
export { Stopwatch } from "./stopwatch.ts";
export { until } from "./until.ts";
