import { type EtcdServer, startEtcd, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, type TestContext, test } from "vitest";
import { etcd } from "../src/index.ts";
import { delayNext, GatedClient, isRead } from "./gated-client.ts";
import { request, take } from "./requests.ts";

/** Longer than any test, so that no lock expires and no delayed request times out. */
const LONG_MS = 60_000;

let server: EtcdServer;

beforeAll(async () => {
  server = await startEtcd();
});
afterAll(() => server.stop());

async function openHolder({ task, onTestFinished }: TestContext) {
  const client = new GatedClient(server.url);
  const provider = etcd({ client, commandTimeoutMs: LONG_MS, prefix: task.id });
  onTestFinished(async () => {
    client.beforeTxn = () => undefined;
    await provider[Symbol.asyncDispose]();
    client.close();
  });
  const held = request("held", { ttlMs: LONG_MS });
  await take(provider, held);
  return { client, provider, held };
}

test("a renewal succeeds although later keepalives are answered before its read", async (context) => {
  const { client, provider, held } = await openHolder(context);
  const neighbour = request("neighbour", { ttlMs: LONG_MS });
  await take(provider, neighbour);
  let keepAliveCount = 0;
  client.onKeepAlive = async () => {
    keepAliveCount += 1;
  };
  const delayed = delayNext(client, "onTxn", isRead);
  const renewal = provider.renew([held]);
  const read = await delayed;
  client.beforeTxn = () => new Promise(() => undefined);
  // A lease has one keepalive in flight, so the third follows the response to the second.
  await until("a later keepalive is answered", () => {
    void provider.renew([neighbour]);
    return keepAliveCount >= 3;
  });
  await read.deliver();
  expect(await renewal).toMatchObject([{ status: "renewed" }]);
});
