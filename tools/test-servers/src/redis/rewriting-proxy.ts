import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import RedisParser from "redis-parser";
import type { ServerAddress } from "../harness/launch-plan.ts";

/** Returns the command that the server receives instead, or an error that the client receives. The name is in upper case. */
export type Rewrite = (command: readonly string[]) => readonly string[] | Error;

const SKIP_REPLY = ["CLIENT", "REPLY", "SKIP"];

export interface RewritingProxy extends ServerAddress, AsyncDisposable {
  readonly url: string;
}

/**
 * Starts a proxy that changes or rejects commands, to imitate the restrictions of a hosted service. The commands of `prelude`
 * run directly before every script, without replies.
 */
export async function startRewritingProxy(
  target: ServerAddress,
  rewrite: Rewrite,
  prelude: readonly (readonly string[])[] = [],
): Promise<RewritingProxy> {
  const beforeScript = prelude.map((each) => encode(SKIP_REPLY) + encode(each)).join("");
  const clients: Socket[] = [];
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: target.host, port: target.port, noDelay: true });
    clients.push(client);
    const parser = new RedisParser({
      returnReply: ([name = "", ...operands]: string[]) => {
        const command = encode(rewrite([name.toUpperCase(), ...operands]));
        server.write(/^eval/i.test(name) ? beforeScript + command : command);
      },
      returnError: () => client.destroy(),
    });
    client.on("error", () => {}).on("close", () => server.destroy());
    server.on("error", () => {}).on("close", () => client.destroy());
    client.on("data", (bytes: Buffer) => parser.execute(bytes));
    server.pipe(client);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const { address: host, port } = proxy.address() as AddressInfo;
  return {
    host,
    port,
    url: `redis://${host}:${port}`,
    async [Symbol.asyncDispose]() {
      for (const client of clients) client.destroy();
      await once(proxy.close(), "close");
    },
  };
}

/** An error also goes through the server, so that replies stay in order. */
function encode(command: ReturnType<Rewrite>): string {
  const parts =
    command instanceof Error ? ["EVAL", "return {err = ARGV[1]}", "0", command.message] : command;
  const encoded = parts.map((part) => `$${Buffer.byteLength(part)}\r\n${part}\r\n`);
  return `*${parts.length}\r\n${encoded.join("")}`;
}
