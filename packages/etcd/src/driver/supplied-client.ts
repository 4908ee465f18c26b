import type { EtcdSettings } from "../etcd-options.ts";
import { classifyError } from "../protocol/classify-error.ts";
import type { CallOptions, EtcdClient } from "../protocol/etcd-client.ts";
import { addressOfHosts, type CallPlan, type Endpoints, OpenedClients } from "./endpoints.ts";
import { type InterceptedCall, withoutDriverLogin } from "./intercepted-call.ts";
import { hasCallOptions } from "./login.ts";
import {
  createClient,
  type DriverOptions,
  type Etcd3Constructor,
  respondingFirst,
} from "./open-clients.ts";

/**
 * How far the gRPC deadline exceeds the provider's timeout. It only frees abandoned calls: unlike the provider's
 * timeout, it would fire immediately after a process pause.
 */
const CLEAN_UP_MS = 10_000;

/** The private fields in which etcd3 1.x stores the options and the state of a client. */
interface WithPool {
  readonly pool?: {
    readonly options?: DriverOptions;
    readonly hosts?: readonly { readonly closed?: boolean }[];
    readonly mockImpl?: unknown;
  };
}

/**
 * A user-supplied client, which the provider never closes. It chooses a random member for each call and keeps a silent
 * connection, so it serves only until a call fails. The provider then opens one client per host with the same options.
 */
export class SuppliedClient implements Endpoints {
  readonly #client: EtcdClient & WithPool;
  readonly #settings: EtcdSettings;
  /** The calls that the driver has not repeated after an unknown outcome, as its default policy does. */
  readonly #sentOnce = new WeakSet<CallOptions>();
  #copies: OpenedClients | undefined;
  #isClosed = false;

  constructor(client: EtcdClient, settings: EtcdSettings) {
    this.#client = client;
    this.#settings = settings;
  }

  get count(): number {
    return this.#copies?.count ?? 1;
  }

  client(): Promise<EtcdClient> {
    // Closing the client must end its use, as it does before a failure.
    if (this.#client.pool?.hosts?.[0]?.closed) this.close();
    return this.#copies?.client() ?? Promise.resolve(this.#client);
  }

  addressOf(): string | undefined {
    return addressOfHosts(this.#hosts);
  }

  failed(client: EtcdClient): void {
    if (client !== this.#client) this.#copies?.failed(client);
    else if (!this.#isClosed) this.#copies ??= this.#copy();
  }

  /** Adds no interceptor if that could replace the client's own interceptors. */
  callOptions(plan: CallPlan): CallOptions {
    const copies = plan.client === this.#client ? undefined : this.#copies;
    const deadline = plan.endMs + CLEAN_UP_MS;
    const isObserved = !hasCallOptions(this.#client);
    const options = isObserved
      ? (copies?.callOptions(plan) ?? this.#observe(deadline))
      : { deadline };
    if (isObserved || copies !== undefined) this.#sentOnce.add(options);
    return options;
  }

  mayHaveResent(options: CallOptions): boolean {
    return !this.#sentOnce.has(options);
  }

  close(): void {
    this.#isClosed = true;
    this.#copies?.close();
    this.#copies = undefined;
  }

  get #hosts(): readonly string[] {
    return [this.#client.pool?.options?.hosts ?? []].flat();
  }

  /** Returns undefined if a copy would bypass a wrapper or a mock. */
  #copy(): OpenedClients | undefined {
    const [client, settings] = [this.#client, this.#settings];
    const Etcd3 = driverClassOf(client);
    if (Etcd3 === undefined || !callsOwnPool(client) || this.#hosts.length === 0) return undefined;
    return new OpenedClients(this.#hosts, () => {
      const copyFor = (hosts: string) =>
        createClient(Etcd3, { ...client.pool?.options, hosts }, settings);
      return respondingFirst(this.#hosts.map(copyFor), settings);
    });
  }

  #observe(deadline: number): CallOptions {
    let isInDoubt = false;
    const intercept = (sent: object, next: (sent: object) => InterceptedCall): InterceptedCall => {
      if (isInDoubt) this.#sentOnce.delete(options);
      return withoutDriverLogin(next(sent), ({ code, details: message }) => {
        isInDoubt = classifyError({ code, message }).kind === "unknown";
      });
    };
    const options = { deadline, interceptors: [intercept] };
    return options;
  }
}

/** Finds `Etcd3` by a method that it declares. A subclass may take other arguments, and a minifier renames classes. */
function driverClassOf(client: EtcdClient): Etcd3Constructor | undefined {
  let found: Etcd3Constructor | undefined;
  for (let each = Object.getPrototypeOf(client); each; each = Object.getPrototypeOf(each)) {
    if (Object.hasOwn(each, "unmock")) found = each.constructor;
  }
  return found;
}

/** True if the services that the provider calls send directly through the client's connection pool. */
function callsOwnPool({ kv, leaseClient, watchClient, pool }: EtcdClient & WithPool): boolean {
  const services = [kv, leaseClient, watchClient];
  return !pool?.mockImpl && services.every((each) => "client" in each && each.client === pool);
}
