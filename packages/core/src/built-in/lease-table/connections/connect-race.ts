import type { Clock } from "../../../time/clock.ts";
import type { AnyConnection } from "../store.ts";

type Connect = (signal: AbortSignal) => Promise<AnyConnection>;

/**
 * A connection attempt that further attempts can join. The first connection wins. The first attempt is not cancelled
 * before that, because the server may only be slow, and only its failure ends the race.
 */
export class ConnectRace {
  readonly winner: Promise<AnyConnection>;
  readonly #connect: Connect;
  readonly #clock: Clock;
  #startedAtMs = 0;
  readonly #pending = new Set<AbortController>();
  #resolve: ((connection: AnyConnection) => void) | undefined;

  constructor(connect: Connect, clock: Clock) {
    this.#clock = clock;
    this.#connect = connect;
    this.winner = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#run().catch((error: unknown) => {
        this.#end();
        reject(error);
      });
    });
  }

  /** The time since the latest attempt began. */
  get waitedMs(): number {
    return this.#clock.monotonicMs() - this.#startedAtMs;
  }

  addAttempt(): void {
    this.#run().catch(() => undefined);
  }

  /** Aborts the pending attempts. A store that ignores the signal can still provide the winner. */
  abort(): void {
    for (const controller of this.#pending) controller.abort();
  }

  async #run(): Promise<void> {
    const controller = new AbortController();
    this.#pending.add(controller);
    this.#startedAtMs = this.#clock.monotonicMs();
    let connection: AnyConnection;
    try {
      connection = await this.#connect(controller.signal);
    } finally {
      this.#pending.delete(controller);
    }
    if (this.#resolve === undefined) connection.close();
    else this.#resolve(connection);
    this.#end();
  }

  #end(): void {
    this.#resolve = undefined;
    this.abort();
  }
}
