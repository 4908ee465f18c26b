import { Etcd3 } from "etcd3";
import type { EtcdClient } from "../src/index.ts";
import type { WatchRequest } from "../src/protocol/etcd-client.ts";

type WatchStream = Awaited<ReturnType<EtcdClient["watchClient"]["watch"]>>;
export type Txn = Parameters<EtcdClient["kv"]["txn"]>[0];

/** Controls a response: it is delivered when the gate resolves, and lost when the gate rejects. */
type Gate<Request> = (request: Request) => Promise<void> | undefined;

const open = (): undefined => undefined;

/** An etcd3 client whose transactions and responses a test can delay or drop. A real server executes the requests. */
export class GatedClient implements EtcdClient {
  /** Runs before a transaction is sent. */
  beforeTxn: Gate<Txn> = open;
  onTxn: Gate<Txn> = open;
  onGrant: Gate<object> = open;
  /** Wraps a revocation, which is sent when `send` is called. */
  aroundRevoke = <Response>(send: () => Promise<Response>): Promise<Response> => send();
  /** Runs before a keepalive is sent. */
  onKeepAlive: Gate<undefined> = open;
  /** Runs before a watch stream is opened. */
  beforeWatch: Gate<undefined> = open;
  /** The requests that were sent on watch streams. */
  readonly watchRequests: WatchRequest[] = [];
  /** If true, all watch events are dropped. */
  isDeaf = false;
  readonly kv: EtcdClient["kv"];
  readonly leaseClient: EtcdClient["leaseClient"];
  readonly watchClient: EtcdClient["watchClient"];
  readonly #client: Etcd3;

  constructor(hosts: string) {
    const client = new Etcd3({ hosts });
    this.#client = client;
    const { kv, leaseClient, watchClient } = client;
    this.watchClient = {
      watch: async (options) => {
        await this.beforeWatch(undefined);
        return this.#heard(await watchClient.watch(options));
      },
    };
    this.kv = {
      range: (request, options) => kv.range(request, options),
      deleteRange: (request, options) => kv.deleteRange(request, options),
      txn: async (request, options) => {
        await this.beforeTxn(request);
        const answer = await kv.txn(request, options);
        await this.onTxn(request);
        return answer;
      },
    };
    this.leaseClient = {
      leaseGrant: async (request, options) => {
        const answer = await leaseClient.leaseGrant(request, options);
        await this.onGrant(request);
        return answer;
      },
      leaseRevoke: (request, options) =>
        this.aroundRevoke(() => leaseClient.leaseRevoke(request, options)),
      leaseTimeToLive: (request, options) => leaseClient.leaseTimeToLive(request, options),
      leaseKeepAlive: async (options) => {
        await this.onKeepAlive(undefined);
        return await leaseClient.leaseKeepAlive(options);
      },
    };
  }

  /** Wraps the stream to drop events while `isDeaf` is set. */
  #heard(stream: WatchStream): WatchStream {
    return {
      on: (event: "data" | "error" | "end", listener: (message: never) => void) => {
        stream.on(event as "data", (message) => {
          if (event !== "data" || !this.isDeaf) listener(message as never);
        });
      },
      write: (message) => {
        this.watchRequests.push(message);
        return stream.write(message);
      },
      end: () => stream.end(),
      cancel: () => stream.cancel(),
    };
  }

  close(): void {
    this.#client.close();
  }
}

export const isDeletion = ({ success = [] }: Txn): boolean =>
  success.some((op) => op.request_delete_range);
export const isMove = ({ success = [] }: Txn): boolean =>
  success.some((op) => op.request_put?.ignore_value);
export const isRead = ({ success = [] }: Txn): boolean => success.every((op) => op.request_range);

/** Delays the next matching request or response. Resolves when it is waiting; `deliver` then lets it complete. */
export function delayNext(
  client: GatedClient,
  gate: "beforeTxn" | "onTxn",
  matches: (txn: Txn) => boolean,
): Promise<{ readonly txn: Txn; deliver(): Promise<void> }> {
  return new Promise((onWaiting) => {
    client[gate] = (txn) => {
      if (!matches(txn)) return undefined;
      client[gate] = () => undefined;
      return new Promise((resume) => {
        const deliver = async (): Promise<void> => {
          const answered = gate === "beforeTxn" && nextResponse(client, (each) => each === txn);
          resume();
          await answered;
          await new Promise(setImmediate);
        };
        onWaiting({ txn, deliver });
      });
    };
  });
}

export async function nextResponse(
  client: GatedClient,
  matches: (txn: Txn) => boolean,
): Promise<Txn> {
  const { txn, deliver } = await delayNext(client, "onTxn", matches);
  await deliver();
  return txn;
}
