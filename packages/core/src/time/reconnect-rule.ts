import type { Clock } from "./clock.ts";

/*
 * Which timeout applies to a request that has to connect?
 *
 * | Situation                                                      | Timeout            | Why                          |
 * | -------------------------------------------------------------- | ------------------ | ---------------------------- |
 * | The provider has never been connected                          | `connectTimeoutMs` | A cold start can be slow     |
 * | Disconnected after a pause: no request for `connectTimeoutMs`  | `connectTimeoutMs` | See below                    |
 * | Otherwise: the connection was lost while the provider was busy | `commandTimeoutMs` | Fail fast during an outage   |
 *
 * After a pause, the short timeout would fail the request, and its late connection could be closed as idle before the
 * next request. Occasional requests would then never succeed. The long timeout applies until the first request ends.
 *
 * | Provider      | The timeout limits                 | Difference                                                     |
 * | ------------- | ---------------------------------- | -------------------------------------------------------------- |
 * | Redis         | The wait for a ready connection    | None                                                           |
 * | Redis Cluster | Each node's response to discovery  | A pause counts only if every node has had one                  |
 * | etcd          | The response, as gRPC connects     | `connectTimeoutMs` is divided among the endpoints              |
 * | Lease table   | Connecting                         | With `connectsOnDemand`, it also limits the statement          |
 * | PostgreSQL    | The wait for a session             | Opens sessions routinely, so it fails fast only after a fault  |
 */

/**
 * Chooses between `connectTimeoutMs` and `commandTimeoutMs` for a request that has to connect. The long timeout applies
 * to the first connection and after a pause, and the short timeout during an outage. It does no I/O and sets no timer.
 *
 * @example
 * ```ts
 * rule.recordRequest(() => !client.isReady);
 * const limitMs = rule.failsFast ? commandTimeoutMs : connectTimeoutMs;
 * await connectWithin(limitMs).finally(() => rule.recordUse());
 * rule.recordConnected();
 * ```
 */
export class ReconnectRule {
  readonly #clock: Clock;
  readonly #connectTimeoutMs: number;
  #wasConnected = false;
  #usedAtMs: number = Number.NEGATIVE_INFINITY;
  /** True from a request that finds no connection after a pause, until the next use. */
  #isResuming = false;

  constructor(clock: Clock, connectTimeoutMs: number) {
    this.#clock = clock;
    this.#connectTimeoutMs = connectTimeoutMs;
  }

  get wasConnected(): boolean {
    return this.#wasConnected;
  }

  /** True if the provider has not been used for `connectTimeoutMs`. */
  get isPaused(): boolean {
    return !this.#isRecent(this.#usedAtMs);
  }

  /** True if `commandTimeoutMs` applies, and false if `connectTimeoutMs` does. Call `recordRequest` first. */
  get failsFast(): boolean {
    return this.#wasConnected && !this.#isResuming;
  }

  /** Replaces `failsFast` for a provider that also connects while the server is healthy, and reports no requests. */
  failsFastAfter(faultAtMs: number): boolean {
    return this.#wasConnected && this.#isRecent(faultAtMs);
  }

  /** Records that a request begins. Omit `isDisconnected` if the driver may have lost its connection unnoticed. */
  recordRequest(isDisconnected?: () => boolean): void {
    this.#isResuming ||= this.isPaused && (isDisconnected?.() ?? true);
  }

  /** Records that a request has stopped waiting for a connection, whether or not it succeeded. */
  recordUse(nowMs: number = this.#clock.monotonicMs()): void {
    this.#usedAtMs = nowMs;
    this.#isResuming = false;
  }

  /** Records that the server has been reached, so that later connections count as reconnects. */
  recordConnected(): void {
    this.#wasConnected = true;
  }

  #isRecent(atMs: number): boolean {
    return this.#clock.monotonicMs() - atMs < this.#connectTimeoutMs;
  }
}
