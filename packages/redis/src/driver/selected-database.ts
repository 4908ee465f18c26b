import type { IoredisClient } from "./redis-client.ts";

/** The ioredis fields that hold the last selected database and the configured one. */
interface Databases {
  readonly condition?: { readonly select?: number } | null;
  /** Replaces `condition` while the client reconnects. */
  readonly prevCondition?: { readonly select?: number } | null;
  readonly options?: { readonly db?: number };
}

/** The database that a duplicate of this ioredis client must select. */
export function databaseOf(client: object): number | undefined {
  const { prevCondition, condition, options } = client as Databases;
  return prevCondition?.select ?? condition?.select ?? options?.db;
}

/**
 * Verifies that an ioredis connection is in the right database. If the driver's SELECT fails, for example because
 * of an ACL or a blocking script, ioredis emits an error and continues in database 0. This class repeats the
 * SELECT once per connection, and no lock command is sent until it succeeds.
 */
export class SelectedDatabase {
  readonly #client: IoredisClient;
  /** The connection epoch for which the database has been verified. */
  #knownEpoch = 0;
  #pending: { readonly epoch: number; readonly reply: Promise<unknown> } | undefined;

  constructor(client: IoredisClient) {
    this.#client = client;
  }

  /** Whether the database is 0, which needs no SELECT. */
  get isFirst(): boolean {
    return this.#number === 0;
  }

  isKnown(epoch: number): boolean {
    if (this.#knownEpoch !== epoch && this.isFirst) this.#knownEpoch = epoch;
    return this.#knownEpoch === epoch;
  }

  /** Calls `done` once the database is verified, or with the server's error. */
  select(epoch: number, done: (error?: unknown) => void): void {
    if (this.isKnown(epoch)) {
      done();
      return;
    }
    if (this.#pending?.epoch !== epoch) {
      this.#pending = { epoch, reply: this.#client.call("select", String(this.#number)) };
    }
    const pending = this.#pending;
    pending.reply.then(
      () => {
        this.#knownEpoch = epoch;
        done();
      },
      (error: unknown) => {
        // Let the next caller retry.
        if (this.#pending === pending) this.#pending = undefined;
        done(error);
      },
    );
  }

  get #number(): number {
    const { condition, options } = this.#client as Databases;
    return condition?.select ?? options?.db ?? 0;
  }
}
