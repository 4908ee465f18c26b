import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { createLocks } from "@holdfast/core";
import { mariadbKind, type ServerAddress, startMysql } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { mysql } from "../src/index.ts";

const HEADER_BYTES = 4;

function packet(number: number, body: Buffer): Buffer {
  return Buffer.concat([Buffer.from([body.length, 0, 0, number]), body]);
}

function next(socket: Socket): Promise<Buffer> {
  return new Promise((resolve) => socket.once("data", resolve));
}

/** Asks each client for its password in clear text, as a server with LDAP, PAM or IAM does. */
async function startCleartextRelay({ host, port }: ServerAddress, password: string) {
  const relay = createServer(async (client) => {
    const server = connect(port, host);
    client.on("error", () => {}).on("close", () => server.destroy());
    server.on("error", () => {}).on("close", () => client.destroy());
    client.write(await next(server));
    const login = await next(client);
    client.write(packet(2, Buffer.from("\xfemysql_clear_password\0", "latin1")));
    if (!(await next(client)).includes(password)) return void client.destroy();
    server.write(login);
    client.write(packet(4, (await next(server)).subarray(HEADER_BYTES)));
    client.pipe(server).pipe(client);
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  return relay;
}

test("a login in clear text needs enableCleartextPlugin, which the error names", async () => {
  await using server = await startMysql(mariadbKind);
  await server.query("CREATE USER ldap IDENTIFIED BY 'sesame'; GRANT ALL ON app.* TO ldap");
  const { hostname: host, port } = new URL(server.url);
  await using relay = await startCleartextRelay({ host, port: Number(port) }, "sesame");
  const url = `mysql://ldap:sesame@127.0.0.1:${(relay.address() as AddressInfo).port}/app`;

  await using refused = createLocks({ provider: mysql({ url }) });
  await expect(refused.tryAcquire("job")).rejects.toMatchObject({
    code: "BACKEND_REJECTED",
    message: expect.stringContaining("enableCleartextPlugin=true"),
  });
  await using locks = createLocks({
    provider: mysql({ url: `${url}?enableCleartextPlugin=true` }),
  });
  expect(await locks.using("job", () => "ran")).toBe("ran");
});
