import { type AddressInfo, createServer, Socket } from "node:net";
import { createServer as createTlsServer, type TLSSocket } from "node:tls";
import type { LockError } from "@holdfast/core";
import { createCertificate, type RedisServer, startRedis, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { spyOnWarnings } from "../../../test/support/spy-on-warnings.ts";
import { type RedisDriver, redis } from "../src/index.ts";
import { startRelay } from "./relay.ts";
import { faultOf, releaseLock, request, take } from "./requests.ts";

const CANARY = "canary-Pa55:w/rd";
const drivers: readonly RedisDriver[] = ["ioredis", "redis", "iovalkey"];

let plain: RedisServer;

beforeAll(async () => {
  plain = await startRedis({
    users: [{ name: "locks", password: CANARY, rules: "~holdfast:* &holdfast:* +@all" }],
  });
});

afterAll(async () => {
  await plain.stop();
});

/** One whole cycle through a provider opened from a URL. */
async function cycle(url: string, options: { driver: RedisDriver; tls?: object }): Promise<void> {
  const provider = redis({ url, ...options });
  const grant = await take(provider, request("a"));
  expect(await provider.inspect("a")).toMatchObject({ held: true });
  expect(await releaseLock(provider, grant)).toBe("released");
  await provider[Symbol.asyncDispose]();
}

describe.each(drivers)("a client opened from a URL by %s", (driver) => {
  test("connects over TCP and selects the database", async () => {
    const provider = redis({ url: `${plain.url}/3`, driver });
    const grant = await take(provider, request("a"));
    const raw = await plain.connect();
    await raw.command("SELECT", 3);
    expect(await raw.command("EXISTS", "holdfast:{a}")).toBe(1);
    await releaseLock(provider, grant);
    raw.close();
    await provider[Symbol.asyncDispose]();
  });

  test("connects over a Unix socket and selects the database", async () => {
    await using server = await startRedis({ unixSocket: true });
    await using provider = redis({ url: `redis+unix://${server.socketPath}?db=2`, driver });
    const grant = await take(provider, request("a"));
    expect(String(await server.command("INFO", "keyspace")).match(/^db\d+/gm)).toEqual(["db2"]);
    expect(await releaseLock(provider, grant)).toBe("released");
  });

  test("authenticates an ACL user with a percent-encoded password", async () => {
    const login = `locks:${encodeURIComponent(CANARY)}`;
    await cycle(`redis://${login}@${plain.host}:${plain.port}`, { driver });
  });

  test("connects over TLS with a password, and an untrusted CA causes an error, not a crash", async () => {
    await using server = await startRedis({ tls: true, password: CANARY });
    await cycle(server.url, { driver, tls: { ca: server.ca } });
    const distrusting = redis({ url: server.url, driver });
    const error = await faultOf(distrusting.ping());
    expect(error).toMatchObject({ code: "BACKEND_REJECTED", outcome: "not-applied" });
    await distrusting[Symbol.asyncDispose]();
  });

  test("a wrong password fails immediately and permanently, and appears in no error", async () => {
    const url = `redis://locks:${CANARY.toUpperCase().replaceAll("/", "")}@${plain.host}:${plain.port}`;
    const provider = redis({ url, driver });
    const error = await faultOf(provider.tryAcquire(request("a")));
    expect(error).toMatchObject({ code: "BACKEND_REJECTED", outcome: "not-applied" });
    expect(everythingIn(error)).not.toMatch(/canary/i);
    await provider[Symbol.asyncDispose]();
  });

  test.each([0, 2])("the error for database %i names a wrong password", async (database) => {
    await using server = await startRedis({ password: CANARY });
    const url = `redis://:outdated@${server.host}:${server.port}/${database}`;
    await using provider = redis({ url, driver });
    expect(await faultOf(provider.tryAcquire(request("a")))).toMatchObject({
      code: "BACKEND_REJECTED",
      message: expect.stringContaining("password is wrong"),
    });
  });

  test("fails as unavailable and not applied while the server is down, then recovers", async () => {
    const server = await startRedis();
    await server.kill();
    const provider = redis({ url: server.url, driver });
    const error = await faultOf(provider.tryAcquire(request("a")));
    expect(error).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "not-applied" });
    await server.restart({ keepData: true });
    await until("it is connected", () =>
      provider.ping().then(
        () => true,
        () => false,
      ),
    );
    // Requests made while the server was down are not executed later.
    expect(await server.command("KEYS", "*{*")).toEqual([]);
    await provider[Symbol.asyncDispose]();
    await server.stop();
  });

  test("killed connections reconnect without an unhandled error event", async () => {
    const provider = redis({ url: plain.url, driver });
    await provider.ping();
    for (let round = 0; round < 3; round += 1) {
      await plain.command("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
      await until("it is connected again", () =>
        provider.ping().then(
          () => true,
          () => false,
        ),
      );
    }
    await provider[Symbol.asyncDispose]();
  });

  test("the command after a timeout on a silent connection uses a new connection", async () => {
    await using relay = await startRelay(plain);
    await using provider = redis({ url: relay.url, driver });
    await provider.ping();
    relay.silenceOpenConnections();
    expect(await faultOf(provider.ping())).toMatchObject({ outcome: "unknown" });
    await provider.ping();
  });

  test("a thousand callers that wait for the connection share its listeners", async () => {
    const warn = spyOnWarnings();
    const provider = redis({ url: plain.url, driver, commandTimeoutMs: 5_000 });
    await Promise.all(Array.from({ length: 1_000 }, () => provider.ping()));
    await provider[Symbol.asyncDispose]();
    expect(warn).not.toHaveBeenCalled();
  });

  test("disposing closes the socket, also when it was never used", async () => {
    // No other test uses this database, so their closing connections are not counted.
    const provider = redis({ url: `${plain.url}/7`, driver });
    await provider.ping();
    expect(await clientCountOn(7)).toBe(1);
    await provider[Symbol.asyncDispose]();
    await until("the socket is closed", async () => (await clientCountOn(7)) === 0);
    const unused = redis({ url: plain.url, driver });
    await unused[Symbol.asyncDispose]();
    expect(await faultOf(unused.ping())).toMatchObject({ code: "PROVIDER_CLOSED" });
  });
});

async function clientCountOn(database: number): Promise<number> {
  const clients = String(await plain.command("CLIENT", "LIST")).split("\n");
  return clients.filter((client) => client.includes(` db=${database} `)).length;
}

/** Every string that can be reached from an error: messages, stacks, fields, causes. */
function everythingIn(error: LockError): string {
  const parts: string[] = [];
  for (let each: unknown = error; each instanceof Error; each = each.cause) {
    for (const key of Object.getOwnPropertyNames(each)) {
      parts.push(String(Reflect.get(each, key)));
    }
  }
  return parts.join("\n");
}

test.each(drivers)(
  "G-09 closing rejects calls that are waiting for a connection, with %s",
  async (driver) => {
    const dead = createServer((socket) => void connected.push(socket));
    const connected: Socket[] = [];
    await new Promise<void>((resolve) => dead.listen(0, "127.0.0.1", resolve));
    const { port } = dead.address() as AddressInfo;
    // The server never responds, so without cancellation the call would take a minute.
    const provider = redis({ url: `redis://127.0.0.1:${port}`, driver, commandTimeoutMs: 60_000 });
    const waiting = faultOf(provider.tryAcquire(request("b")));
    await until("the handshake arrives", () => connected.some(({ bytesRead }) => bytesRead > 0));
    await provider[Symbol.asyncDispose]();
    expect(await waiting).toMatchObject({ code: "PROVIDER_CLOSED", outcome: "not-applied" });
    for (const socket of connected) socket.destroy();
    await new Promise((resolve) => dead.close(resolve));
  },
);

test.each(drivers)("TLS through %s sends the server name (SNI)", async (driver) => {
  const { certificatePem, keyPem } = await createCertificate();
  const named: unknown[] = [];
  const router = createTlsServer({ cert: certificatePem, key: keyPem }, (socket) => {
    named.push((socket as TLSSocket & { readonly servername?: unknown }).servername);
    socket.on("error", () => {}).destroy();
  });
  await new Promise<void>((resolve) => router.listen(0, "127.0.0.1", resolve));
  const { port } = router.address() as AddressInfo;
  for (const host of ["localhost", "127.0.0.1"]) {
    await using provider = redis({
      url: `rediss://${host}:${port}`,
      driver,
      tls: { ca: certificatePem },
    });
    // A count of connections would include a reconnect to the previous host.
    const before = new Set(named).size;
    const failure = faultOf(provider.ping());
    await until("the router receives a connection", () => new Set(named).size > before);
    // Otherwise ioredis reconnects until the connection timeout.
    await provider[Symbol.asyncDispose]();
    await failure;
  }
  expect(new Set(named)).toEqual(new Set(["localhost", false]));
  router.close();
});

test.each(["ioredis", "iovalkey"] as const)(
  "G-15 %s starts TCP keepalive after 30 seconds, before a gateway drops an idle connection",
  async (driver) => {
    using setKeepAlive = vi.spyOn(Socket.prototype, "setKeepAlive");
    await cycle(plain.url, { driver });
    expect(setKeepAlive).toHaveBeenCalledWith(true, 30_000);
  },
);
