import { trackCredentialSubscriptions } from "./credential-subscriptions.ts";
import type { NodeRedisSubscriber } from "./redis-client.ts";

/** The members needed to close a node-redis client. */
type Endable = Pick<NodeRedisSubscriber, "isOpen" | "on" | "destroy" | "disconnect">;

/**
 * Returns a function that closes the client permanently, in any state. Call this before `connect()`.
 *
 * node-redis 4 to 6 cannot destroy a socket that is still connecting, and that socket would keep the process
 * alive. Closing therefore waits until the attempt succeeds or fails, which takes at most the client's
 * `connectTimeout`.
 */
export function nodeRedisEnd(client: Endable): () => void {
  const unsubscribe = trackCredentialSubscriptions(client);
  let isMakingSocket = true;
  let isEnded = false;
  let lastError: unknown;
  const destroy = (): void => {
    if (client.destroy === undefined) {
      if (client.isOpen) client.disconnect().catch(() => {});
      return;
    }
    try {
      // A client that has stopped reconnecting stays in the driver's metrics registry until it is destroyed.
      client.destroy();
    } catch {
      // Version 5 throws if the client is already closed.
    }
  };
  const onSocket = (isMaking: boolean) => () => {
    isMakingSocket = isMaking;
    // Let the client queue its handshake first. Version 4 would otherwise leave those commands unsettled.
    if (isEnded && !isMaking) queueMicrotask(destroy);
  };
  client.on("connect", onSocket(false));
  client.on("error", (error: unknown) => {
    // A failed ping re-emits the previous connection's error while the next socket is connecting.
    if (error !== lastError) onSocket(false)();
    lastError = error;
  });
  client.on("reconnecting", onSocket(true));
  return () => {
    isEnded = true;
    unsubscribe();
    if (!isMakingSocket) destroy();
  };
}
