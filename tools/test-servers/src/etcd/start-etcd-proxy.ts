import { launchServer } from "../harness/launch-server.ts";
import type { LaunchedServer } from "../harness/launched-server.ts";
import { ServerHandle } from "../harness/server-handle.ts";
import { etcdKind } from "./plan.ts";
import { requestEtcd } from "./request.ts";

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
