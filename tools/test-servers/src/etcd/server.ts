import type { LaunchedServer } from "../harness/launched-server.ts";
import { ServerHandle } from "../harness/server-handle.ts";
import { type EtcdTrust, requestEtcd } from "./request.ts";

const TIMEOUT_MS = 10_000;

/** A standalone etcd server or a cluster member, without authentication. */
export class EtcdServer extends ServerHandle {
  /** The client's TLS credentials. Undefined without TLS. */
  readonly trust: EtcdTrust | undefined;

  constructor(launched: LaunchedServer, trust?: EtcdTrust) {
    super(launched);
    this.trust = trust;
  }

  get url(): string {
    return `${this.trust === undefined ? "http" : "https"}://${this.host}:${this.port}`;
  }

  /**
   * Calls a gRPC method through the JSON gateway, for example `("/v3/kv/range", { key })` with a base64 key. Without
   * `body`, sends a GET request.
   */
  async ask(
    path: string,
    body?: object,
    timeoutMs: number = TIMEOUT_MS,
  ): Promise<Readonly<Record<string, unknown>>> {
    return JSON.parse(await this.#text(path, body, timeoutMs)) as Readonly<Record<string, unknown>>;
  }

  /** Returns the server's metrics in Prometheus text format. */
  metrics(): Promise<string> {
    return this.#text("/metrics");
  }

  /** The version that the server reports, for example `3.4.23`. */
  async version(): Promise<string> {
    return String((await this.ask("/version"))["etcdserver"]);
  }

  #text(path: string, body?: object, timeoutMs: number = TIMEOUT_MS): Promise<string> {
    const options = { timeoutMs, trust: this.trust, ...(body && { body }) };
    return requestEtcd(this.address, path, options);
  }
}
