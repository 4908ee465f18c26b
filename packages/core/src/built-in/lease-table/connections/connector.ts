import { withAddress } from "../../../provider/address.ts";
import { faultError } from "../../../provider/fault.ts";
import type { TimeLimit } from "../../../time/time-limit.ts";
import type { TableSettings } from "../options.ts";
import type { AnyConnection, AnyStore } from "../store.ts";
import { ConnectRace } from "./connect-race.ts";

/** The timeouts of a provider, each with one shared timer. */
export interface Limits {
  readonly command: TimeLimit;
  readonly connect: TimeLimit;
}

/** A call of `store.connect` that has not settled. */
interface Attempt {
  readonly race: ConnectRace;
  readonly connected: Promise<AnyConnection | undefined>;
}

/** The statements that are running on a connection. */
interface Use {
  count: number;
  endedCount: number;
  isBroken: boolean;
}

/**
 * Opens or borrows one connection at a time. An attempt can outlast the statement that started it. A connection that has
 * been replaced ends with its last statement.
 */
export class Connector {
  #connection: AnyConnection | undefined;
  readonly #store: AnyStore;
  readonly #settings: TableSettings;
  readonly #limits: Limits;
  readonly #uses = new Map<AnyConnection, Use>();
  #attempt: Attempt | undefined;
  /** Settles when the attempt does, or when `connectTimeoutMs` has passed. */
  #opening: Promise<AnyConnection | undefined> | undefined;
  #isWanted = false;
  #isClosed = false;

  constructor(store: AnyStore, settings: TableSettings, limits: Limits) {
    this.#store = store;
    this.#settings = settings;
    this.#limits = limits;
  }

  /** The connection, unless it has failed. */
  get current(): AnyConnection | undefined {
    return this.#connection?.isOpen ? this.#connection : undefined;
  }

  /** The attempt in progress, unless it has timed out. */
  get race(): ConnectRace | undefined {
    return this.#opening && this.#attempt?.race;
  }

  /** Replaces a failed connection. If `limit` ends first, the attempt continues, and a later call uses it. */
  async connect(limit: TimeLimit): Promise<AnyConnection> {
    this.discard(this.#connection);
    this.#isWanted = true;
    this.#opening ??= this.#open().finally(() => {
      this.#opening = undefined;
    });
    const connection = await (limit === this.#limits.connect
      ? this.#opening
      : limit.within(this.#opening, () => this.#throwTimeout(limit)));
    return connection ?? this.#throwTimeout(limit);
  }

  /** The result tests whether no other statement on the connection has ended since this call. */
  beginUse(connection: AnyConnection): () => boolean {
    const use = this.#uses.get(connection) ?? { count: 0, endedCount: 0, isBroken: false };
    const { endedCount } = use;
    use.count += 1;
    this.#uses.set(connection, use);
    return () => use.endedCount === endedCount;
  }

  endUse(connection: AnyConnection): void {
    const use = this.#uses.get(connection);
    if (use === undefined || this.#isClosed) return;
    use.count -= 1;
    use.endedCount += 1;
    if (use.count > 0) return;
    this.#uses.delete(connection);
    if (use.isBroken) connection.destroy();
    else if (connection !== this.#connection) this.retire(connection);
  }

  /** Starts no further statement on a connection, and closes it or returns it to its pool. */
  retire(connection: AnyConnection | undefined): void {
    if (connection === this.#connection) this.#connection = undefined;
    if (connection === undefined || this.#uses.has(connection)) return;
    if (connection.isOpen) connection.close();
    else connection.destroy();
  }

  /** Starts no further statement on a connection, and destroys it. */
  discard(connection: AnyConnection | undefined): void {
    if (connection === this.#connection) this.#connection = undefined;
    const use = connection && this.#uses.get(connection);
    if (use === undefined) connection?.destroy();
    else use.isBroken = true;
  }

  /** Retires the connection, also if it has not arrived yet. */
  disconnect(): void {
    this.#isWanted = false;
    this.retire(this.#connection);
  }

  /** Also ends the running statements. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.disconnect();
    for (const connection of this.#uses.keys()) connection.destroy();
    this.#attempt?.race.abort();
  }

  async #open(): Promise<AnyConnection | undefined> {
    // A request cannot be withdrawn from a pool's queue, so repeating it would lengthen the application's waits.
    const isQueued = this.#store.isPooled && (this.#store.unusedConnectionCount?.() ?? 1) < 1;
    const attempt = (isQueued && this.#attempt) || this.#start();
    this.#attempt = attempt;
    return await this.#limits.connect.within(attempt.connected, () => {
      attempt.race.abort();
      this.#isWanted = false;
      return undefined;
    });
  }

  #start(): Attempt {
    const connect = (signal: AbortSignal) => this.#store.connect(signal, this.#settings);
    const race = new ConnectRace(connect, this.#settings.clock);
    const isCurrent = (): boolean => this.#attempt?.race === race;
    const connected = race.winner
      .then((connection) => {
        if (isCurrent() && this.#isWanted) this.#connection = connection;
        else connection.close();
        return this.#connection;
      })
      .finally(() => {
        if (isCurrent()) this.#attempt = undefined;
      });
    return { race, connected };
  }

  #throwTimeout({ limitMs }: TimeLimit): never {
    const text = this.#store.isPooled
      ? `the pool provided no connection within ${limitMs} ms; check the server, or use a separate pool for locks`
      : `could not connect within ${limitMs} ms`;
    const { name, address } = this.#store;
    throw faultError(name, withAddress({ kind: "passing", reason: "TIMEOUT", text }, address));
  }
}
