/**
 * The driver methods that this package calls. The types are structural, so the published declarations do not depend
 * on either driver.
 */

// biome-ignore lint/suspicious/noExplicitAny: the drivers' listener types are not assignable to unknown[].
type Listener = (...values: any[]) => void;

interface EventSource {
  on(event: string, listener: Listener): unknown;
  off(event: string, listener: Listener): unknown;
  listenerCount(event: string): number;
}

/** The members of a duplicated ioredis client that are used for Pub/Sub. */
export interface IoredisSubscriber extends EventSource {
  readonly status: string;
  subscribe(channel: string): Promise<unknown>;
  disconnect(): void;
}

/** An ioredis 5 or 6 client for a single server or for Sentinel. */
export interface IoredisClient extends EventSource {
  readonly status: string;
  call(command: string, ...operands: string[]): Promise<unknown>;
  connect(): Promise<unknown>;
  disconnect(): void;
  duplicate(options?: object): IoredisSubscriber;
}

/** The members of a duplicated node-redis client that are used for Pub/Sub. */
export interface NodeRedisSubscriber extends EventSource {
  readonly isOpen: boolean;
  connect(): Promise<unknown>;
  subscribe(channel: string, listener: (message: string) => void): Promise<unknown>;
  /** Closes the connection in node-redis 5 and later. */
  destroy?(): void;
  /** Closes the connection in node-redis 4. */
  disconnect(): Promise<void>;
}

/** A node-redis (`redis`) 4, 5 or 6 client for a single server. */
export interface NodeRedisClient extends EventSource {
  readonly isOpen: boolean;
  readonly isReady: boolean;
  sendCommand(command: string[], options?: object): Promise<unknown>;
  duplicate(): NodeRedisSubscriber;
}

/** An ioredis or node-redis client. */
export type RedisClient = IoredisClient | NodeRedisClient;

/** The package name of a supported driver. `"redis"` is node-redis. */
export type RedisDriver = "ioredis" | "redis" | "iovalkey";
