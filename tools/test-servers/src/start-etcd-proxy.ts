import { etcdKind } from "./etcd-plan.ts";
import { requestEtcd } from "./etcd-request.ts";
import { launchServer } from "./launch-server.ts";
import type { LaunchedServer } from "./launched-server.ts";
import { ServerHandle } from "./server-handle.ts";

const PROBE_TIMEOUT_MS = 1_000;

/** Starts `etcd grpc-proxy`, which many clients can share, in front of a server without TLS. */
export async function startEtcdProxy({
  peerAddress: { host, port },
}: Pick<LaunchedServer, "peerAddress">): Promise<ServerHandle> {
  const launched = await launchServer({
    kind: etcdKind,
    files: {},
    command: (location, program) => [
      program,
      "grpc-proxy",
      "start",
      "--endpoints",
      `http://${host}:${port}`,
      "--listen-addr",
      `${location.host}:${location.port}`,
      // Newer versions connect to this address during startup.
      "--advertise-client-url",
      `${location.host}:${location.port}`,
    ],
    isReady: async (target) => {
      const health = JSON.parse(
        await requestEtcd(target, "/health", { timeoutMs: PROBE_TIMEOUT_MS }),
      );
      return String(health.health) === "true";
    },
  });
  return new ServerHandle(launched);
}
