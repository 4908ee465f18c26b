import { browserKind } from "./browser.ts";
import { etcdKind } from "./etcd-plan.ts";
import { pgBouncerKind } from "./pgbouncer-plan.ts";
import { postgresKind } from "./postgres-plan.ts";
import type { ProgramKind } from "./program-kind.ts";
import { redisKind } from "./redis-plan.ts";

/** The programs that `ensureServers` accepts by name. The browser is included because it is installed the same way. */
export const serverKinds: Readonly<
  Record<"redis" | "postgres" | "etcd" | "pgbouncer" | "chromium", ProgramKind>
> = {
  redis: redisKind,
  postgres: postgresKind,
  etcd: etcdKind,
  pgbouncer: pgBouncerKind,
  chromium: browserKind,
};

export type ServerKindName = keyof typeof serverKinds;

/** Sentinel, Redis Cluster and Kubernetes never run in containers, so every backend together needs these programs. */
export const LOCAL_PROGRAMS: readonly string[] = ["redis", "etcd", "kubernetes"];
