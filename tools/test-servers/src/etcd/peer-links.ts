import { type FaultProxy, startFaultProxy } from "@holdfast/conformance";
import { EtcdPeerRouter } from "./peer-router.ts";

/**
 * The connections between the members of an etcd cluster. There is one fault proxy for each ordered pair of members,
 * because a member's messages can travel on connections opened by either side.
 */
export class EtcdPeerLinks implements AsyncDisposable {
  readonly #proxies = new Map<string, Promise<FaultProxy>>();
  readonly #isolated = new Set<string>();
  readonly #routers: EtcdPeerRouter[] = [];

  /** Opens the endpoint that peers use to reach the member listening on `listenPort`. */
  async open(listenPort: number): Promise<EtcdPeerRouter> {
    const router = await EtcdPeerRouter.open((senderId) => this.#proxy(senderId, listenPort));
    this.#routers.push(router);
    return router;
  }

  /** Drops all traffic between the member with this id and port and its peers. */
  async isolate(id: string, listenPort: number): Promise<void> {
    this.#isolated.add(id).add(String(listenPort));
    for (const [link, proxy] of this.#proxies) {
      if (this.#isCut(link)) (await proxy).blackHole();
    }
  }

  /** Restores all traffic, and resets connections that lost data. */
  async heal(): Promise<void> {
    this.#isolated.clear();
    for (const proxy of this.#proxies.values()) await (await proxy).heal();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const router of this.#routers) await router[Symbol.asyncDispose]();
    for (const proxy of this.#proxies.values()) await (await proxy).close();
  }

  async #proxy(senderId: string, listenPort: number): Promise<FaultProxy> {
    const link = `${senderId} ${listenPort}`;
    const known = this.#proxies.get(link);
    if (known !== undefined) return await known;
    const starting = startFaultProxy({ target: { host: "127.0.0.1", port: listenPort } });
    this.#proxies.set(link, starting);
    const proxy = await starting;
    if (this.#isCut(link)) proxy.blackHole();
    return proxy;
  }

  #isCut(link: string): boolean {
    return link.split(" ").some((end) => this.#isolated.has(end));
  }
}
