import { etcdKind } from "./etcd/plan.ts";
import { browserKind } from "./harness/browser.ts";
import { busyboxKind, tiniKind } from "./harness/container-programs.ts";
import type { ProgramKind } from "./harness/program-kind.ts";
import { pgBouncerKind } from "./pgbouncer/plan.ts";
import { postgresKind } from "./postgres/plan.ts";
import { redisKind } from "./redis/plan.ts";

/** The programs that `ensureServers` accepts by name. Those that are not servers are installed the same way. */
export const serverKinds: Readonly<
  Record<"redis" | "postgres" | "etcd" | "pgbouncer" | "chromium" | "busybox" | "tini", ProgramKind>
> = {
  redis: redisKind,
  postgres: postgresKind,
  etcd: etcdKind,
  pgbouncer: pgBouncerKind,
  chromium: browserKind,
  busybox: busyboxKind,
  tini: tiniKind,
};

export type ServerKindName = keyof typeof serverKinds;

/** Clusters, Kubernetes and servers with an adjustable clock never run in containers, so their tests need these programs. */
export const LOCAL_PROGRAMS: readonly string[] = ["redis", "postgres", "etcd"];
