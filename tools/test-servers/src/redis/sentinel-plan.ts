import type { LaunchPlan } from "../harness/launch-plan.ts";
import { redisKind } from "./plan.ts";
import { RespClient } from "./resp-client.ts";
import { SENTINEL_NAME } from "./sentinels.ts";
import type { RedisServer } from "./server.ts";

/** A master that does not respond for this long is considered down. */
const DOWN_AFTER_MS = 500;
/** A failed failover is retried after twice this time. */
const FAILOVER_TIMEOUT_MS = 3_000;
const PROBE_TIMEOUT_MS = 1_000;

/** A sentinel that monitors `master`. A failover requires `quorum` sentinels to agree that it is down. */
export function sentinelPlan(master: RedisServer, quorum: number): LaunchPlan {
  const { host, port } = master.peerAddress;
  const { password } = master;
  const settings = [
    `sentinel monitor ${SENTINEL_NAME} ${host} ${port} ${quorum}`,
    `sentinel down-after-milliseconds ${SENTINEL_NAME} ${DOWN_AFTER_MS}`,
    `sentinel failover-timeout ${SENTINEL_NAME} ${FAILOVER_TIMEOUT_MS}`,
    ...(password === undefined ? [] : [`sentinel auth-pass ${SENTINEL_NAME} ${password}`]),
  ];
  return {
    kind: redisKind,
    isLocalOnly: true,
    // The sentinel rewrites this file with its state.
    files: { "sentinel.conf": `${settings.join("\n")}\n` },
    command: (location, program) => [
      program,
      `${location.filesDir}/sentinel.conf`,
      "--sentinel",
      "--port",
      String(location.port),
      "--bind",
      location.host,
      "--protected-mode",
      "no",
      "--dir",
      location.dataDir,
    ],
    isReady: async (target) => {
      await using client = await RespClient.connect({ ...target, timeoutMs: PROBE_TIMEOUT_MS });
      return (await client.command("PING")) === "PONG";
    },
  };
}
