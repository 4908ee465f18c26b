import type { Clock } from "@holdfast/core";

/** The sockets of an older connection may have been dropped silently. */
const AGE_MS_MAX = 30_000;

/**
 * Keeps the connection that the provider closed last. While sockets open slowly, every larger batch times out and the
 * provider switches connections. If each switch discarded the open sockets, it would never recover.
 */
export class SpareConnection<Connection extends { destroy(): void }> {
  readonly #clock: Clock;
  #kept: { readonly connection: Connection; readonly sinceMs: number } | undefined;
  #isClosed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  keep(connection: Connection): void {
    this.#discard();
    this.#kept = { connection, sinceMs: this.#clock.monotonicMs() };
    if (this.#isClosed) this.#discard();
  }

  take(): Connection | undefined {
    if (this.#kept && this.#clock.monotonicMs() - this.#kept.sinceMs > AGE_MS_MAX) this.#discard();
    const connection = this.#kept?.connection;
    this.#kept = undefined;
    return connection;
  }

  close(): void {
    this.#isClosed = true;
    this.#discard();
  }

  #discard(): void {
    this.#kept?.connection.destroy();
    this.#kept = undefined;
  }
}
