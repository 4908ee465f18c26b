import type { Finding } from "@holdfast/core/provider";
import type { OwnClient } from "./own-client.ts";
import type { RedisConnection } from "./redis-connection.ts";

/** Receives a connection that was just established. It may not be ready yet. */
export type ConnectListener = (connection: RedisConnection) => void;

/** Supplies the provider's connection, from a user-supplied client or a URL. */
export interface ConnectionSource {
  /** The user-supplied client's key prefix, if the driver does not apply it to our commands. */
  readonly keyPrefix: string;
  /** Whether the user-supplied client is closed or was never opened. */
  readonly isEnded: boolean;
  /** The current connection, if any. */
  readonly connection: RedisConnection | undefined;
  /** Called when a connection is established, even if no command is waiting for it. */
  onConnect?: ConnectListener;
  /** Returns the connection, opening it if necessary. It may not be ready yet. */
  open(): Promise<RedisConnection>;
  /** Discards a connection that is unresponsive or leads to a replica. Has no effect on a user-supplied client. */
  giveUp(): void;
  /** Opens a second connection to the same server, which the caller closes or passes to `replaceWith`. */
  openSpare?(): Promise<OwnClient | undefined>;
  /** Discards a silent connection, after a second connection has reached the server. */
  replaceWith?(spare: OwnClient): void;
  /** Closes the connections that Holdfast opened. A user-supplied client stays open. */
  close(): void;
  /** What `open()` is connecting to, for timeout errors. */
  readonly destination?: string | undefined;
  /** Called before each command. Returns false if the connection may be out of date, so the command must wait for `open()`. */
  revalidate?(): boolean;
  /** Problems with how the server is discovered, for `doctor()`. */
  findings?(): Promise<readonly Finding[]>;
}

/**
 * A client that Holdfast owns. It is opened on first use, and again after its connection has closed or been
 * discarded.
 */
export class OpenedClient implements ConnectionSource {
  onConnect?: ConnectListener;
  /** The server's address, if it is known without a client. */
  address: string | undefined = undefined;
  readonly keyPrefix = "";
  readonly #isParentEnded: () => boolean;
  readonly #openNew: () => Promise<OwnClient>;
  #opened: OwnClient | undefined;
  #opening: Promise<RedisConnection> | undefined;
  #isClosed = false;

  /** The parent is the user-supplied client whose settings `openNew` copies. */
  constructor(openNew: () => Promise<OwnClient>, isParentEnded: () => boolean = () => false) {
    this.#openNew = openNew;
    this.#isParentEnded = isParentEnded;
  }

  get isEnded(): boolean {
    return this.#isParentEnded();
  }

  get connection(): RedisConnection | undefined {
    if (this.#opened?.connection.isEnded) this.giveUp();
    return this.#opened?.connection;
  }

  /** There is no connection while the driver loads, or during a reconnect delay. */
  get destination(): string | undefined {
    return this.connection === undefined ? this.address : undefined;
  }

  open(): Promise<RedisConnection> {
    const { connection } = this;
    if (connection !== undefined) return Promise.resolve(connection);
    this.#opening ??= this.#open().finally(() => {
      this.#opening = undefined;
    });
    return this.#opening;
  }

  async openSpare(): Promise<OwnClient | undefined> {
    return this.isEnded ? undefined : await this.#openNew();
  }

  replaceWith(spare: OwnClient): void {
    this.giveUp();
    this.#use(spare);
  }

  giveUp(): void {
    this.#opened?.connection.detach();
    this.#opened?.close();
    this.#opened = undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.giveUp();
  }

  #use(opened: OwnClient): void {
    this.#opened = opened;
    opened.connection.onConnect(() => this.onConnect?.(opened.connection));
  }

  async #open(): Promise<RedisConnection> {
    const opened = await this.#openNew();
    this.#use(opened);
    // The provider or the parent client may have been closed while the driver was loading.
    if (this.#isClosed || this.isEnded) this.giveUp();
    return opened.connection;
  }
}
