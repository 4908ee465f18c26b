import { DriverConnection } from "./driver-connection.ts";
import type { NodeRedisClient, RedisDriver } from "./redis-client.ts";
import type { RedisConnection } from "./redis-connection.ts";
import {
  type Subscription,
  type SubscriptionHandlers,
  subscribeByNodeRedis,
} from "./subscription.ts";

/** Disables the client's command timeout, which duplicates ours and costs an AbortSignal per command. */
const NO_TIMEOUT: object = Object.freeze({ timeout: 0 });
/**
 * Also disables type mapping. Used only if the client has one, because the extra option doubles the driver's cost
 * per command.
 */
const NO_TIMEOUT_NOR_TYPES: object = Object.freeze({ timeout: 0, typeMapping: undefined });

function commandOptionsOf(client: NodeRedisClient): object {
  const { _commandOptions: given } = client as { readonly _commandOptions?: object };
  return given !== undefined && "typeMapping" in given ? NO_TIMEOUT_NOR_TYPES : NO_TIMEOUT;
}

export class NodeRedisConnection
  extends DriverConnection<NodeRedisClient>
  implements RedisConnection
{
  readonly driver: RedisDriver = "redis";
  /** node-redis 6 does not apply `keyPrefix` to raw commands, so the provider must. */
  override readonly keyPrefix: string;
  /** node-redis never becomes ready if its SELECT fails. */
  readonly mayUseWrongDatabase = false;
  readonly #commandOptions: object;

  constructor(client: NodeRedisClient) {
    super(client);
    this.#commandOptions = commandOptionsOf(client);
    const { keyPrefix } = this.clientOptions;
    this.keyPrefix =
      typeof keyPrefix === "string" || Buffer.isBuffer(keyPrefix) ? `${keyPrefix}` : "";
  }

  get isReady(): boolean {
    return this.client.isReady;
  }

  get isEnded(): boolean {
    return !this.client.isOpen;
  }

  send(command: string[]): Promise<unknown> {
    return this.client.sendCommand(command, this.#commandOptions);
  }

  subscribe(channels: readonly string[], handlers: SubscriptionHandlers): Subscription {
    return this.track(subscribeByNodeRedis(this.client, channels, handlers));
  }
}
