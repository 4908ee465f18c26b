import { cancelLater } from "./cancel-later.ts";

/** The number of a connection's latest signals that are kept. Each address of a name can have a socket that is opening. */
const SIGNAL_COUNT_MAX = 16;

/** The private member of a grpc-js channel that creates its connections. */
interface SubchannelPool {
  getOrCreateSubchannel(target: unknown, address: object, ...rest: unknown[]): unknown;
}

interface Channel {
  readonly internalChannel?: { subchannelPool?: SubchannelPool };
}

/**
 * Aborts the sockets of one connection, even if their host has not accepted them yet. A socket to a host that answers no
 * packet would keep the process alive until the kernel gives up, which takes two minutes on Linux.
 *
 * grpc-js reveals a socket only once TCP has connected, and has no public way to abort it. It does pass a subchannel's
 * address to `net.connect` as the options, so the address can carry a signal.
 */
export class OpeningSockets {
  readonly #controllers: AbortController[] = [];
  #isAborted = false;

  /** Covers the sockets of a channel that has not been used yet. Does nothing if grpc-js lacks the private member. */
  watch(channel: object): void {
    const { internalChannel } = channel as Channel;
    const pool = internalChannel?.subchannelPool;
    if (!internalChannel || typeof pool?.getOrCreateSubchannel !== "function") return;
    const added = { signal: { enumerable: true, get: () => this.#newSignal() } };
    const create: SubchannelPool["getOrCreateSubchannel"] = (target, address, ...rest) =>
      pool.getOrCreateSubchannel(target, Object.defineProperties({ ...address }, added), ...rest);
    // The whole process shares the pool, so only this channel's view of it changes.
    internalChannel.subchannelPool = new Proxy(pool, {
      get: (_, key) => (key === "getOrCreateSubchannel" ? create : Reflect.get(pool, key)),
    });
  }

  /** Also aborts every socket that opens later. */
  abort(): void {
    this.#isAborted = true;
    for (const controller of this.#controllers.splice(0)) cancelLater(() => controller.abort());
  }

  /** Each socket needs its own signal, because Node.js keeps a closed socket for as long as its signal exists. */
  #newSignal(): AbortSignal {
    const controller = new AbortController();
    if (this.#controllers.push(controller) > SIGNAL_COUNT_MAX) this.#controllers.shift();
    if (this.#isAborted) this.abort();
    return controller.signal;
  }
}
