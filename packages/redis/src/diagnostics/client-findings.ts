import type { Finding } from "@holdfast/core/provider";
import type { RedisConnection } from "../driver/redis-connection.ts";

/** Reports client options that change the keys or let a command run after its caller has timed out. */
export function clientFindings({ driver, clientOptions }: RedisConnection): readonly Finding[] {
  const own =
    driver === "ioredis" ? ioredisFindings(clientOptions) : nodeRedisFindings(clientOptions);
  return [...own, ...keyPrefixFindings(clientOptions["keyPrefix"])];
}

type Options = Readonly<Record<string, unknown>>;

function ioredisFindings(options: Options): readonly Finding[] {
  const findings: Finding[] = [];
  if (options["enableOfflineQueue"] !== false) {
    findings.push(
      warning(
        "ioredis buffers commands while disconnected (enableOfflineQueue)",
        "set enableOfflineQueue: false, so that no command runs after it has timed out",
      ),
    );
  }
  if (options["autoResendUnfulfilledCommands"] !== false) {
    findings.push(
      warning(
        "ioredis resends unanswered commands after a reconnect (autoResendUnfulfilledCommands)",
        "set autoResendUnfulfilledCommands: false, so that no command runs twice",
      ),
    );
  }
  if (options["maxRetriesPerRequest"] !== 0) {
    findings.push(
      warning(
        "ioredis retries commands across reconnects (maxRetriesPerRequest)",
        "set maxRetriesPerRequest: 0",
      ),
    );
  }
  if (resultOf(options["reconnectOnError"]) === 2) {
    findings.push(
      warning(
        "ioredis resends commands after an error reply (reconnectOnError)",
        "make reconnectOnError return false or 1, never 2",
      ),
    );
  }
  return findings;
}

/** The client's prefix is part of the lock key, so clients with different prefixes do not exclude each other. */
function keyPrefixFindings(keyPrefix: unknown): readonly Finding[] {
  if (typeof keyPrefix !== "string" || keyPrefix === "") return [];
  const what = `the client prefixes every key with ${JSON.stringify(keyPrefix)} (keyPrefix)`;
  return [
    warning(
      what,
      "use the same keyPrefix in every process; different prefixes do not exclude each other",
    ),
  ];
}

/** Calls the user's `reconnectOnError` with READONLY, the error that it most commonly handles. */
function resultOf(reconnectOnError: unknown): unknown {
  if (typeof reconnectOnError !== "function") return false;
  return reconnectOnError(new Error("READONLY You can't write against a read only replica."));
}

function nodeRedisFindings(options: Options): readonly Finding[] {
  if (options["disableOfflineQueue"] === true) return [];
  return [
    warning(
      "node-redis buffers commands while disconnected (disableOfflineQueue is not set)",
      "set disableOfflineQueue: true, so that no command runs after it has timed out",
    ),
  ];
}

function warning(what: string, remedy: string): Finding {
  return { severity: "warning", what, remedy };
}
