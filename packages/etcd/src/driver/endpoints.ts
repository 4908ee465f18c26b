import { addressInUrl } from "@holdfast/core/provider";
import type { CallOptions, EtcdClient } from "../protocol/etcd-client.ts";
import { cancellableOptions } from "./cancellable-options.ts";

/** One attempt of a call, which times out at the wall-clock time `endMs`. */
export interface CallPlan {
  readonly client: EtcdClient;
  readonly endMs: number;
  onTimeout(cancel: () => void): void;
}

/** The source of clients: either one user-supplied client, or one provider-owned client per host. */
export interface Endpoints {
  readonly count: number;
  /** The `host:port` of the hosts that a client uses, or of all hosts, for error messages. */
  addressOf(client?: EtcdClient): string | undefined;
  client(): Promise<EtcdClient>;
  /** Reports a failed call, so that the next call uses another host if there is one. */
  failed(client: EtcdClient): void;
  /** Builds the gRPC options for a call. */
  callOptions(plan: CallPlan): CallOptions;
  /** True if the driver may have repeated the call with these options after a copy that was applied. */
  mayHaveResent(options: CallOptions): boolean;
  /** Closes provider-owned clients. A user-supplied client stays open. */
  close(): void;
}

/** One client per host. Calls use the same host until it fails, so a hung member delays only one call. */
export class OpenedClients implements Endpoints {
  readonly count: number;
  readonly #urls: readonly string[];
  readonly #open: () => Promise<readonly EtcdClient[]>;
  #opening: Promise<readonly EtcdClient[]> | undefined;
  #clients: readonly EtcdClient[] = [];
  #at = 0;
  #isClosed = false;

  constructor(urls: readonly string[], open: () => Promise<readonly EtcdClient[]>) {
    this.count = urls.length;
    this.#urls = urls;
    this.#open = open;
  }

  addressOf(client?: EtcdClient): string | undefined {
    return addressOfHosts(this.#urls.filter((_, at) => !client || client === this.#clients[at]));
  }

  async client(): Promise<EtcdClient> {
    if (this.#clients.length === 0) {
      this.#opening ??= this.#open();
      this.#clients = await this.#opening;
      if (this.#isClosed) this.close();
    }
    return this.#clients[this.#at] as EtcdClient;
  }

  failed(client: EtcdClient): void {
    // If several calls fail on the same host, only the first advances to the next host.
    if (client === this.#clients[this.#at]) this.#at = (this.#at + 1) % this.count;
  }

  callOptions({ onTimeout }: CallPlan): CallOptions {
    return cancellableOptions(onTimeout);
  }

  mayHaveResent(): boolean {
    return false;
  }

  close(): void {
    this.#isClosed = true;
    for (const client of this.#clients) client.close();
  }
}

export function addressOfHosts(urls: readonly string[]): string | undefined {
  return urls.flatMap((url) => addressInUrl(url) ?? []).join(", ") || undefined;
}
