import { once } from "node:events";
import { type AddressInfo, createConnection, createServer, type Socket } from "node:net";
import type { Deployment, OutageProfile } from "../../tools/backends/dist/index.js";
import type { LaunchedServer, ServerAddress } from "../../tools/test-servers/dist/index.js";

const HOST = "127.0.0.1";

/** A TCP proxy that delays, refuses, closes or forgets connections. It never delays an established one. */
export class LoadBalancer implements AsyncDisposable {
  /** How long a new connection waits before it is forwarded. */
  openingMs = 0;
  /** If false, connections are accepted and then closed. */
  hasServer = true;
  readonly #target: ServerAddress;
  readonly #sockets = new Set<Socket>();
  readonly #listener = createServer({ noDelay: true }, (client) => this.#accept(client));

  private constructor(target: ServerAddress) {
    this.#target = target;
  }

  static async start(target: ServerAddress): Promise<LoadBalancer> {
    const balancer = new LoadBalancer(target);
    await once(balancer.#listener.listen(0, HOST), "listening");
    return balancer;
  }

  get address(): ServerAddress {
    return { host: HOST, port: (this.#listener.address() as AddressInfo).port };
  }

  /** Closes every established connection. */
  reset(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Silently discards the data of every established connection, as a NAT gateway does after its idle timeout. */
  forget(): void {
    for (const socket of this.#sockets) socket.unpipe().resume();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const closed = once(this.#listener.close(), "close");
    this.reset();
    await closed;
  }

  #accept(client: Socket): void {
    this.#track(client);
    if (!this.hasServer) {
      client.destroy();
      return;
    }
    const timer = setTimeout(() => {
      const server = this.#track(createConnection({ ...this.#target, noDelay: true }));
      client.pipe(server).pipe(client);
      client.once("close", () => server.destroy());
      server.once("close", () => client.destroySoon());
    }, this.openingMs);
    client.once("close", () => clearTimeout(timer));
  }

  #track(socket: Socket): Socket {
    this.#sockets.add(socket);
    return socket.on("error", () => {}).once("close", () => this.#sockets.delete(socket));
  }
}

interface Site {
  readonly deployment: Deployment;
  readonly profile: OutageProfile | undefined;
  /** Registers a resource that is disposed of after the test. */
  own(resource: AsyncDisposable): void;
}

/** Puts a load balancer in front of every server. Returns their URL, and a function that changes them all. */
export async function behindBalancers({ deployment, profile, own }: Site, directUrl: string) {
  const balancers = new Map<LaunchedServer, LoadBalancer>();
  let url = directUrl;
  for (const server of deployment.servers) {
    const balancer = await LoadBalancer.start(server.address);
    own(balancer);
    balancers.set(server, balancer);
    url = url.replace(new RegExp(`:${server.address.port}\\b`), `:${balancer.address.port}`);
  }
  await profile?.announce?.(deployment, (server) => (balancers.get(server) ?? server).address);
  return { url, change: async (step: (balancer: LoadBalancer) => void) => balancers.forEach(step) };
}
