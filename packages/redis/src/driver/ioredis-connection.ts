import type { Writable } from "node:stream";
import { DriverConnection } from "./driver-connection.ts";
import { LostReplies } from "./lost-replies.ts";
import type { IoredisClient, RedisDriver } from "./redis-client.ts";
import type { RedisConnection } from "./redis-connection.ts";
import { SelectedDatabase } from "./selected-database.ts";
import {
  type Subscription,
  type SubscriptionHandlers,
  subscribeByIoredis,
} from "./subscription.ts";

export class IoredisConnection extends DriverConnection<IoredisClient> implements RedisConnection {
  readonly driver: RedisDriver = "ioredis";
  readonly #database: SelectedDatabase;
  /** Set only if the driver would leave lost commands pending. */
  readonly #lost: LostReplies | undefined;
  readonly #interruptListeners = new Set<() => void>();

  constructor(client: IoredisClient) {
    super(client);
    this.#database = new SelectedDatabase(client);
    const { autoResendUnfulfilledCommands, maxRetriesPerRequest } = this.clientOptions;
    if (autoResendUnfulfilledCommands === false && maxRetriesPerRequest !== 0) {
      this.#lost = new LostReplies();
    }
  }

  protected override onDisconnected(): void {
    this.#lost?.lost();
    if (this.clientOptions["autoResendUnfulfilledCommands"] === false) return;
    for (const listener of this.#interruptListeners) listener();
  }

  get isReady(): boolean {
    return this.client.status === "ready" && this.#database.isKnown(this.epoch);
  }

  get mayUseWrongDatabase(): boolean {
    return !this.#database.isFirst;
  }

  get isEnded(): boolean {
    return this.client.status === "end";
  }

  send(command: string[]): Promise<unknown> {
    const reply = this.client.call(...(command as [string, ...string[]]));
    return this.#lost === undefined ? reply : this.#lost.watch(reply);
  }

  cork(): void {
    const { stream } = this.client as { readonly stream?: Writable };
    if (stream?.writableCorked !== 0) return;
    stream.cork();
    // Fake timers can replace `nextTick` and `queueMicrotask`, but not promises.
    void Promise.resolve().then(() => stream.uncork());
  }

  subscribe(channels: readonly string[], handlers: SubscriptionHandlers): Subscription {
    return this.track(subscribeByIoredis(this.client, channels, handlers));
  }

  onInterrupt(listener: () => void): () => void {
    this.#interruptListeners.add(listener);
    return () => void this.#interruptListeners.delete(listener);
  }

  override onceReady(done: (error?: unknown) => void): () => void {
    let isWanted = true;
    let stop = (): void => {};
    const finish = (error?: unknown): void => {
      if (isWanted) done(error);
    };
    const select = (): void => this.#database.select(this.epoch, finish);
    if (this.client.status === "ready") select();
    else stop = super.onceReady((error) => (error === undefined ? select() : finish(error)));
    // A `lazyConnect` client expects its first command to trigger the connection.
    if (this.client.status === "wait") this.client.connect().catch(() => {});
    return () => {
      isWanted = false;
      stop();
    };
  }
}
