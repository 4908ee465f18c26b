import { type Clock, LockError } from "@holdfast/core";
import { closedError, faultError, ReconnectRule, TimeLimit } from "@holdfast/core/provider";
import { faultAt, firstFaultAt } from "../driver/connection-fault.ts";
import type { ConnectionSource } from "../driver/connection-source.ts";
import type { RedisConnection } from "../driver/redis-connection.ts";
import { classifyError, type RedisFault } from "../protocol/classify-error.ts";
import type { RedisSettings } from "../redis-options.ts";
import { aborted, type Purpose } from "./sent-command.ts";

type WaiterSettings = Pick<RedisSettings, "clock" | "commandTimeoutMs" | "connectTimeoutMs">;

/** Waits for a ready connection. Chooses the timeout for connecting, and abandons attempts that take too long. */
export class ConnectionWaiter {
  /** The time limit for the first connection, and for a connection after a pause. */
  readonly connecting: TimeLimit;
  readonly #reconnecting: TimeLimit;
  readonly #rule: ReconnectRule;
  readonly #source: ConnectionSource;
  readonly #clock: Clock;
  /** Callbacks that reject the calls waiting for a connection. */
  readonly #waiting = new Set<() => void>();
  /** The connection that is being established, and when the first caller began to wait for it. */
  #attempt: { readonly connection: RedisConnection; readonly sinceMs: number } | undefined;
  /** Consecutive connection attempts that were abandoned as too slow. */
  #abandonedCount = 0;

  constructor(source: ConnectionSource, settings: WaiterSettings) {
    const { clock, commandTimeoutMs, connectTimeoutMs } = settings;
    this.#source = source;
    this.#clock = clock;
    this.connecting = new TimeLimit(clock, connectTimeoutMs);
    this.#reconnecting = new TimeLimit(clock, commandTimeoutMs);
    this.#rule = new ReconnectRule(clock, connectTimeoutMs);
  }

  /** Whether there is no connection, and none has been needed for `connectTimeoutMs`. */
  get isIdle(): boolean {
    return this.#rule.isPaused && this.#source.connection === undefined;
  }

  get wasConnected(): boolean {
    return this.#rule.wasConnected;
  }

  /** Records that a command was sent, which completes the connection attempt. Later connections count as reconnects. */
  recordSent(sentAtMs: number): void {
    this.#rule.recordConnected();
    this.#rule.recordUse(sentAtMs);
    this.#attempt = undefined;
    this.#abandonedCount = 0;
  }

  /** Rejects all waiting calls with PROVIDER_CLOSED. */
  close(): void {
    for (const end of this.#waiting) end();
  }

  /** Opens the connection and waits until it is ready. The time limit includes server discovery. */
  openReady(purpose: Purpose): Promise<RedisConnection> {
    const { signal } = purpose;
    return new Promise((resolve, reject) => {
      let stop: () => void = () => {};
      let isOver = false;
      let opened: RedisConnection | undefined;
      const settle = (end: () => void): void => {
        isOver = true;
        this.#rule.recordUse();
        stop();
        limit.cancel();
        this.#waiting.delete(onClose);
        signal?.removeEventListener("abort", onAbort);
        end();
      };
      const fail = (error: unknown): void => settle(() => reject(error));
      const onAbort = (): void => fail(aborted(purpose, "not-applied"));
      const onClose = (): void => fail(closedError("redis", { lockName: purpose.lockName }));
      const use = (connection: RedisConnection): void => {
        if (isOver) return;
        opened = connection;
        if (this.#attempt?.connection !== connection) {
          this.#attempt = { connection, sinceMs: this.#clock.monotonicMs() };
        }
        const done = (): void => settle(() => resolve(connection));
        if (connection.isReady) done();
        else if (connection.isEnded) {
          fail(notSent(purpose, unconnected("the client is closed or was never opened")));
        } else {
          stop = connection.onceReady((error) => {
            if (error === undefined) done();
            else fail(notSent(purpose, about(connection, classifyError(error))));
          });
        }
      };
      const about = this.#rule.wasConnected ? faultAt : firstFaultAt;
      this.#rule.recordRequest(() => this.#source.connection === undefined);
      const connecting = this.#rule.failsFast ? this.#reconnecting : this.connecting;
      const limit = connecting.start(() => {
        const { destination } = this.#source;
        const to = destination === undefined ? "" : ` to ${destination}`;
        const fault = unconnected(`not connected${to} within ${connecting.limitMs} ms`);
        if (opened !== undefined) this.#connectTimedOut(opened);
        fail(notSent(purpose, opened === undefined ? fault : about(opened, fault)));
      });
      this.#waiting.add(onClose);
      signal?.addEventListener("abort", onAbort);
      this.#source.open().then(use, (error: unknown) => {
        // Convert driver errors to LockError.
        if (!isOver) fail(LockError.is(error) ? error : notSent(purpose, classifyError(error)));
      });
    });
  }

  /**
   * Abandons a connection attempt by its age, however many callers have timed out on it. The
   * limit starts low to replace a dead socket quickly, and doubles up to `connectTimeoutMs`.
   */
  #connectTimedOut(connection: RedisConnection): void {
    if (this.#attempt?.connection !== connection || connection !== this.#source.connection) return;
    const doubledMs = this.#reconnecting.limitMs * 2 ** (this.#abandonedCount + 1);
    const limitMs = Math.min(doubledMs, this.connecting.limitMs);
    if (this.#clock.monotonicMs() - this.#attempt.sinceMs < limitMs) return;
    this.#abandonedCount += 1;
    this.#source.giveUp();
  }
}

function unconnected(text: string): RedisFault {
  return { kind: "passing", reason: "CONNECTION", text, isOfConnection: true };
}

function notSent({ lockName }: Purpose, fault: RedisFault): LockError {
  return faultError("redis", fault, { lockName, outcome: "not-applied" });
}
