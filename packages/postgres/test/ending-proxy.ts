import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { PostgresServer } from "@holdfast/test-servers";
import { lockKey } from "../src/protocol/lock-key.ts";

const BACKEND_KEY_DATA = "K\0\0\0\x0c";
const READY_FOR_QUERY = "Z\0\0\0\x05I";
const HOLDER = `FROM pg_locks WHERE locktype = 'advisory' AND granted AND pid = $1
  AND (classid::bigint << 32 | objid::bigint) = $2::bigint`;

interface Ending {
  /** The lock that the session must hold after the statement. */
  readonly name: string;
  /** A part of the statement's name or text. */
  readonly statement: string;
  /** Leaves the session to its idle timeout instead of terminating it. */
  readonly isByIdleTimeout?: boolean;
}

/** Delivers a response and the end of its session in one packet, which is how a busy process reads them. */
export class EndingProxy implements AsyncDisposable {
  readonly host = "127.0.0.1";
  readonly #server: PostgresServer;
  readonly #listener = createServer({ noDelay: true }, (client) => this.#relay(client));
  #ending: Ending | undefined;
  #requests = "";
  endedCount = 0;
  /** How often the statement of `endAfter` has left its session without the lock. */
  refusalCount = 0;

  private constructor(server: PostgresServer) {
    this.#server = server;
  }

  static async start(server: PostgresServer): Promise<EndingProxy> {
    const proxy = new EndingProxy(server);
    await once(proxy.#listener.listen(0, proxy.host), "listening");
    return proxy;
  }

  get port(): number {
    return (this.#listener.address() as AddressInfo).port;
  }

  /** Ends the next session that holds the lock after this statement. */
  endAfter(ending: Ending): void {
    this.#ending = ending;
  }

  hasForwarded(statement: string): boolean {
    return this.#requests.includes(statement);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#listener[Symbol.asyncDispose]();
  }

  #relay(client: Socket): void {
    const upstream = connect({ host: this.#server.host, port: this.#server.port, noDelay: true });
    let pid: number | undefined;
    let withheld: Buffer | undefined;
    client.on("data", (data: Buffer) => {
      this.#requests += data.toString();
      if (this.#ending && data.includes(this.#ending.statement)) withheld = Buffer.alloc(0);
      upstream.write(data);
    });
    upstream.on("data", async (data: Buffer) => {
      const keyAt = data.indexOf(BACKEND_KEY_DATA);
      if (keyAt >= 0) pid ??= data.readInt32BE(keyAt + BACKEND_KEY_DATA.length);
      if (withheld === undefined) return void client.write(data);
      withheld = Buffer.concat([withheld, data]);
      if (!data.includes(READY_FOR_QUERY) || (await this.#endIfHolder(pid))) return;
      this.refusalCount += 1;
      client.write(withheld);
      withheld = undefined;
    });
    upstream.on("close", () => client.end(withheld ?? ""));
    client.on("close", () => upstream.destroy());
    for (const socket of [client, upstream]) socket.on("error", () => undefined);
  }

  async #endIfHolder(pid: number | undefined): Promise<boolean> {
    const ending = this.#ending;
    if (ending === undefined) return false;
    const values = [pid, lockKey("holdfast:", ending.name)];
    if ((await this.#server.query(`SELECT ${HOLDER}`, values)).length === 0) return false;
    this.#ending = undefined;
    this.endedCount += 1;
    if (!ending.isByIdleTimeout) await this.#server.query("SELECT pg_terminate_backend($1)", [pid]);
    return true;
  }
}
