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
        onDedicatedClient("set enableOfflineQueue: false", options),
      ),
    );
  }
  if (options["autoResendUnfulfilledCommands"] !== false) {
    findings.push(
      warning(
        "ioredis resends unanswered commands after a reconnect (autoResendUnfulfilledCommands)",
        onDedicatedClient("set autoResendUnfulfilledCommands: false", options),
      ),
    );
  }
  if (options["maxRetriesPerRequest"] !== 0) {
    findings.push(
      warning(
        "ioredis retries commands across reconnects (maxRetriesPerRequest)",
        onDedicatedClient("set maxRetriesPerRequest: 0", options),
      ),
    );
  }
  if (resultOf(options["reconnectOnError"]) === 2) {
    findings.push(
      warning(
        "ioredis resends commands after an error reply (reconnectOnError)",
        onDedicatedClient("make reconnectOnError return false or 1", options),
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
      "use the same keyPrefix in every process; different prefixes do not exclude each other. Change it only on a client that is used only for locks, or the application will not find its keys",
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
      onDedicatedClient("set disableOfflineQueue: true", options),
    ),
  ];
}

/**
 * These changes would make the application's own commands fail during every reconnect. A `url` has no `keyPrefix`,
 * so it would move the locks of a client that has one.
 */
function onDedicatedClient(change: string, { keyPrefix }: Options): string {
  const remedy = `${change} on a client that is used only for locks`;
  return keyPrefix
    ? `${remedy}, with the same database and keyPrefix`
    : `pass url instead of client, or ${remedy}. Keep the same database`;
}

function warning(what: string, remedy: string): Finding {
  return { severity: "warning", what, remedy };
}
