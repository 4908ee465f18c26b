import type { Certificate } from "../harness/certificate.ts";
import type { LaunchPlan, ProbeTarget, ServerLocation } from "../harness/launch-plan.ts";
import type { ServerKind } from "../harness/server-kind.ts";
import type { RedisOptions, RedisUser } from "./options.ts";
import { RespClient } from "./resp-client.ts";

export const redisKind: ServerKind = {
  name: "redis",
  binary: "redis-server",
  debianPackages: ["redis-server"],
  image: "redis:8",
};

/** Name of the Unix socket in the server's data directory. */
export const REDIS_SOCKET_NAME = "redis.sock";

/** Timeout of one readiness probe. It is short because the probe is retried. */
const PROBE_TIMEOUT_MS = 1_000;

export function redisPlan(options: RedisOptions, certificate?: Certificate): LaunchPlan {
  return {
    kind: redisKind,
    clock: options.clock,
    isLocalOnly: options.isLocalOnly || options.unixSocket,
    files: files(options, certificate),
    command: (location, program) => [
      program,
      ...locationArguments(location, options),
      ...persistenceArguments(options),
      "--repl-diskless-sync-delay",
      "0", // By default a sync waits five seconds for more replicas.
      ...replicaArguments(options),
      ...(options.users || options.password ? ["--aclfile", `${location.filesDir}/users.acl`] : []),
      ...(options.databases === undefined ? [] : ["--databases", String(options.databases)]),
      ...(options.maxmemory === undefined ? [] : ["--maxmemory", options.maxmemory]),
      ...(options.maxmemoryPolicy === undefined
        ? []
        : ["--maxmemory-policy", options.maxmemoryPolicy]),
      ...(options.args ?? []),
    ],
    isReady: (target) => isReady(target, options, certificate?.certificatePem),
  };
}

function files(options: RedisOptions, certificate?: Certificate): Readonly<Record<string, string>> {
  return {
    ...(options.users || options.password ? { "users.acl": aclFile(options) } : {}),
    ...(certificate
      ? { "server.crt": certificate.certificatePem, "server.key": certificate.keyPem }
      : {}),
  };
}

function aclFile({ password, users = [] }: RedisOptions): string {
  const everything = "~* &* +@all";
  const line = (user: RedisUser): string =>
    `user ${user.name} on >${user.password} ${user.rules ?? everything}\n`;
  const defaultUser =
    password === undefined
      ? `user default on nopass ${everything}\n`
      : line({ name: "default", password });
  return defaultUser + users.map(line).join("");
}

function locationArguments(location: ServerLocation, options: RedisOptions): readonly string[] {
  const { host, port, dataDir, filesDir } = location;
  // The bind address already restricts access, and protected mode would reject connections from a container's host.
  const base = ["--bind", host, "--protected-mode", "no", "--dir", dataDir];
  const socket = options.unixSocket ? ["--unixsocket", `${dataDir}/${REDIS_SOCKET_NAME}`] : [];
  if (!options.tls) return [...base, ...socket, "--port", String(port)];
  return [
    ...base,
    ...socket,
    "--port",
    "0",
    "--tls-port",
    String(port),
    "--tls-auth-clients",
    "no",
    "--tls-cert-file",
    `${filesDir}/server.crt`,
    "--tls-key-file",
    `${filesDir}/server.key`,
    "--tls-ca-cert-file",
    `${filesDir}/server.crt`,
  ];
}

function persistenceArguments({ persistence = "none" }: RedisOptions): readonly string[] {
  if (persistence === "none") return ["--save", "", "--appendonly", "no"];
  return ["--save", "", "--appendonly", "yes", "--appendfsync", persistence];
}

function replicaArguments({ replicaOf }: RedisOptions): readonly string[] {
  if (replicaOf === undefined) return [];
  const { host, port } = replicaOf.peerAddress;
  return [
    "--replicaof",
    host,
    String(port),
    ...(replicaOf.password === undefined ? [] : ["--masterauth", replicaOf.password]),
  ];
}

/** Checks the pid too, because another server may have taken the port. */
async function isReady(target: ProbeTarget, options: RedisOptions, ca?: string): Promise<boolean> {
  await using client = await RespClient.connect({
    ...target,
    ca,
    password: options.password,
    timeoutMs: PROBE_TIMEOUT_MS,
  });
  if ((await client.command("PING")) !== "PONG") return false;
  const info = String(await client.command("INFO"));
  if (target.pid !== undefined && !info.includes(`process_id:${target.pid}\r\n`)) return false;
  return options.replicaOf === undefined || info.includes("master_link_status:up\r\n");
}
