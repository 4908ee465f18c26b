import { adaptClient } from "./adapt-client.ts";
import { onClientEnd } from "./client-end.ts";
import type { ConnectionSource, ConnectListener } from "./connection-source.ts";
import { type OwnClient, ownIoredis } from "./own-client.ts";
import type { IoredisClient, IoredisSubscriber } from "./redis-client.ts";
import type { RedisConnection } from "./redis-connection.ts";
import { databaseOf } from "./selected-database.ts";

/** Makes a duplicate of an ioredis client connect once, without reconnecting, queueing or resending. */
export const ONE_CONNECTION: object = {
  lazyConnect: false,
  retryStrategy: null,
  reconnectOnError: null,
  enableOfflineQueue: false,
  autoResendUnfulfilledCommands: false,
  maxRetriesPerRequest: 0,
};

/** The public type requires only the Pub/Sub members of a duplicate, but ioredis returns a full client. */
interface Duplicable extends IoredisClient {
  duplicate(options?: object): IoredisClient & IoredisSubscriber;
}

/** A user-supplied client, which Holdfast never closes, reconnects or replaces. */
export class SuppliedClient implements ConnectionSource {
  onConnect?: ConnectListener;
  onInterrupt?: ConnectListener;
  readonly #connection: RedisConnection;
  readonly #stopWatching: readonly ((() => void) | undefined)[];

  constructor(client: unknown) {
    this.#connection = adaptClient(client);
    this.#stopWatching = [
      this.#connection.onConnect(() => this.onConnect?.(this.#connection)),
      this.#connection.onInterrupt?.(() => this.onInterrupt?.(this.#connection)),
    ];
  }

  get keyPrefix(): string {
    return this.#connection.keyPrefix;
  }

  get isEnded(): boolean {
    return this.#connection.isEnded;
  }

  get connection(): RedisConnection {
    return this.#connection;
  }

  open(): Promise<RedisConnection> {
    return Promise.resolve(this.connection);
  }

  giveUp(): void {}

  close(): void {
    this.giveUp();
    for (const stop of this.#stopWatching) stop?.();
    this.#connection.detach();
  }
}

/**
 * If a supplied ioredis client has gone silent, a duplicate takes its place for as long as the duplicate's connection
 * lasts. node-redis does not expose the database that its user has selected, so its duplicate could grant a held lock.
 */
export class ReplaceableClient extends SuppliedClient {
  readonly #client: unknown;
  #duplicate: OwnClient | undefined;
  #stopListening: (() => void) | undefined;

  constructor(client: unknown) {
    super(client);
    this.#client = client;
  }

  override get connection(): RedisConnection {
    if (this.#duplicate?.connection.isEnded) this.giveUp();
    return this.#duplicate?.connection ?? super.connection;
  }

  async openSpare(): Promise<OwnClient | undefined> {
    if (super.connection.driver !== "ioredis" || this.isEnded) return undefined;
    const client = this.#client as Duplicable;
    return ownIoredis(client.duplicate({ ...ONE_CONNECTION, db: databaseOf(client) }));
  }

  replaceWith(spare: OwnClient): void {
    this.giveUp();
    this.#duplicate = spare;
    const client = this.#client as IoredisClient;
    this.#stopListening = onClientEnd(client, ["end", "select"], () => this.giveUp());
    if (this.isEnded) this.giveUp();
  }

  override giveUp(): void {
    this.#stopListening?.();
    this.#duplicate?.connection.detach();
    this.#duplicate?.close();
    this.#duplicate = undefined;
  }
}
