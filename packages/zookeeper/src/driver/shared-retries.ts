import { type Fault, reconnectDelayMs, sleep } from "@holdfast/core/provider";
import { type Failure, hasReason, isRetryable } from "../protocol/faults.ts";
import type { Settings } from "../zookeeper-options.ts";
import { refusalOf, serverStatus } from "./server-status.ts";
import type { ResolvedServer } from "./servers.ts";

/** A transient failure to connect. */
export interface Miss {
  readonly fault: Fault;
  /** True if the server has said why it refuses sessions. */
  readonly isExplained: boolean;
}

type Result<Value> = { readonly value: Value } | Miss;

/** A server whose last attempt failed. */
interface FailingServer {
  readonly retryAtMs: number;
  /** The next attempt, once a session has claimed it. Resolves with undefined unless it fails transiently. */
  retry?: Promise<Miss | undefined>;
}

/** Spaces the attempts to connect to a failing server, and lets the sessions of a provider share each attempt (G-21). */
export class SharedRetries {
  readonly #settings: Settings;
  readonly #failing = new Map<string, FailingServer>();
  /** When the first of the consecutive attempts failed. */
  #failingSinceMs: number | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** Calls `open`, unless another session's attempt fails first. Rejects if `open` fails permanently. */
  async attempt<Value>(server: ResolvedServer, open: () => Promise<Value>): Promise<Result<Value>> {
    const failing = this.#failing.get(server.address);
    if (failing?.retry !== undefined)
      return (await failing.retry) ?? (await this.attempt(server, open));
    const result = this.#attemptAt(failing?.retryAtMs, server, open);
    if (failing) failing.retry = result.then(missOf, () => undefined);
    return await result;
  }

  async #attemptAt<Value>(
    atMs: number | undefined,
    server: ResolvedServer,
    open: () => Promise<Value>,
  ): Promise<Result<Value>> {
    const { clock } = this.#settings;
    const delayMs = atMs === undefined ? 0 : atMs - clock.monotonicMs();
    if (delayMs > 0) await sleep(clock, delayMs, { ref: false });
    const startedAtMs = clock.monotonicMs();
    try {
      const value = await open();
      this.#failingSinceMs = undefined;
      this.#failing.clear();
      return { value };
    } catch (error) {
      if (isRetryable(error) && !hasReason(error, "SESSION_EXPIRED")) {
        return await this.#onFailure(server, error, startedAtMs);
      }
      this.#failing.delete(server.address);
      throw error;
    }
  }

  async #onFailure(server: ResolvedServer, error: Failure, startedAtMs: number): Promise<Miss> {
    const isRefused = hasReason(error, "CONNECTION_LOSS") || hasReason(error, "ECONNRESET");
    const refusal = isRefused && refusalOf(await serverStatus(server, "srvr", this.#settings));
    this.#failingSinceMs ??= startedAtMs;
    // Asking for the reason takes a second connection.
    const delayMs = (isRefused ? 2 : 1) * reconnectDelayMs(startedAtMs - this.#failingSinceMs);
    this.#failing.set(server.address, { retryAtMs: startedAtMs + delayMs });
    return refusal
      ? { fault: { ...refusal, address: server.address }, isExplained: true }
      : { fault: { ...error.fault, kind: "passing" }, isExplained: false };
  }
}

function missOf(result: Result<unknown>): Miss | undefined {
  return "fault" in result ? result : undefined;
}
