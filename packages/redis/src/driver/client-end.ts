type Listener = () => void;

/** An event emitter that signals when its client closes. */
export interface Ending {
  on(event: string, listener: Listener): unknown;
  off(event: string, listener: Listener): unknown;
}

interface Subscribers {
  readonly callbacks: Set<() => void>;
  readonly notify: () => void;
}

const subscribersByClient = new WeakMap<Ending, Subscribers>();

/**
 * Calls `ended` when the client emits one of the events, and returns a function that unsubscribes. All providers
 * share one listener per client, because Node.js warns about more than ten.
 */
export function onClientEnd(
  client: Ending,
  events: readonly string[],
  ended: () => void,
): () => void {
  const { callbacks, notify } = subscribersByClient.get(client) ?? listenTo(client, events);
  callbacks.add(ended);
  return () => {
    if (!callbacks.delete(ended) || callbacks.size > 0) return;
    subscribersByClient.delete(client);
    for (const event of events) client.off(event, notify);
  };
}

function listenTo(client: Ending, events: readonly string[]): Subscribers {
  const callbacks = new Set<() => void>();
  const notify = (): void => {
    for (const ended of [...callbacks]) ended();
  };
  for (const event of events) client.on(event, notify);
  const subscribers = { callbacks, notify };
  subscribersByClient.set(client, subscribers);
  return subscribers;
}

/** On a client that has already ended, `disconnect()` would start a timer that keeps the process alive for 2 seconds. */
export function endIoredis(client: { readonly status: string; disconnect(): void }): void {
  if (client.status !== "end") client.disconnect();
}
