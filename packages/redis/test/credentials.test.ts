import { createLocks } from "@holdfast/core";
import { startRedis, until } from "@holdfast/test-servers";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { expect, onTestFinished, test } from "vitest";
import { redis } from "../src/index.ts";
import { drivers } from "./drivers.ts";
import { faultOf } from "./requests.ts";

test.each(drivers)(
  "a waiter subscribes again with the rotated password of $name",
  async (driver) => {
    await using server = await startRedis();
    await server.command("ACL", "SETUSER", "app", "on", ">old", "~*", "&*", "+@all");
    await using opened = await driver.open(server, { username: "app", password: "old" });
    await using locks = createLocks({ provider: redis({ client: opened.client }) });
    await using other = createLocks({ provider: redis({ url: server.url }) });
    const isSubscribed = async (): Promise<boolean> =>
      String(await server.command("CLIENT", "LIST", "TYPE", "pubsub")).includes("user=app");
    const held = await other.acquire("a");
    const waiting = locks.acquire("a");
    await until("it waits", async () => (await other.inspect("a")).waiters === 1);

    (opened.client as Redis).options.password = "new";
    await server.command("ACL", "SETUSER", "app", "resetpass", ">new");
    expect(await server.command("CLIENT", "KILL", "USER", "app")).toBe(2);
    await until("it has subscribed again", isSubscribed, 5_000);
    await held.release();
    await waiting;
  },
);

test("the error of a credentials provider is reported, without the secrets in its URL", async () => {
  await using server = await startRedis();
  const credentials = () =>
    Promise.reject(new Error("token expired\nat https://app:secret@vault.invalid/?key=secret"));
  const client = createClient({
    url: server.url,
    credentialsProvider: { type: "async-credentials-provider", credentials },
  });
  client.on("error", () => {});
  client.connect().catch(() => {});
  await using provider = redis({ client });
  const { message } = await faultOf(provider.ping());
  client.destroy();
  expect(message).toContain("token expired at https://***@vault.invalid/?***");
});

test("the socket's error is reported for an ioredis client without an error listener", async () => {
  await using server = await startRedis({ tls: true });
  const client = new Redis(server.url, { retryStrategy: null });
  onTestFinished(() => client.disconnect());
  await using provider = redis({ client });
  expect((await faultOf(provider.ping())).message).toContain("tls.ca");
});
