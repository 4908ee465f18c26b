import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createLocks } from "@holdfast/core";
import { startDynalite, startFaultProxy } from "@holdfast/test-servers";
import { afterAll, afterEach, expect, onTestFinished, test, vi } from "vitest";
import { type DynamodbOptions, dynamodb } from "../src/index.ts";

const server = await startDynalite();
const { endpoint, region } = server.clientOptions();

afterEach(() => vi.unstubAllEnvs());
afterAll(() => server.stop());

function open(options: DynamodbOptions = {}) {
  vi.stubEnv("AWS_ACCESS_KEY_ID", undefined);
  vi.stubEnv("AWS_SECRET_ACCESS_KEY", undefined);
  const provider = dynamodb({ endpoint, region, createTable: true, ...options });
  const locks = createLocks({ provider });
  onTestFinished(async () => void (await locks.close()));
  return locks;
}

test("an election waits for the container's credential service", async () => {
  let isDown = true;
  const service = createServer((_, response) => {
    const Expiration = new Date(Date.now() + 3_600_000).toISOString();
    const body = { AccessKeyId: "dummy", SecretAccessKey: "dummy", Token: "dummy", Expiration };
    response.writeHead(isDown ? 503 : 200).end(JSON.stringify(body));
  });
  await once(service.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void service.close());
  const url = `http://127.0.0.1:${(service.address() as AddressInfo).port}`;
  vi.stubEnv("AWS_CONTAINER_CREDENTIALS_FULL_URI", url);
  const locks = open();
  const election = locks.lead("dispatcher", () => "elected");
  await expect(locks.ping()).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  isDown = false;
  expect(await election).toBe("elected");
});

test("a source that has worked is unavailable when it later provides no credentials", async () => {
  let isDown = false;
  async function credentials() {
    if (isDown) throw Object.assign(new Error("none"), { name: "CredentialsProviderError" });
    return { accessKeyId: "dummy", secretAccessKey: "dummy", expiration: new Date() };
  }
  const locks = open({ credentials });
  await locks.using("worked", () => undefined);
  isDown = true;
  await expect(locks.inspect("worked")).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  isDown = false;
  expect(await locks.using("worked", () => "ran")).toBe("ran");
});

test("a replaced connection keeps the cached credentials until DynamoDB rejects them", async () => {
  await using proxy = await startFaultProxy({ target: server.address });
  const expiration = new Date(Date.now() + 3_600_000);
  const credentials = vi.fn(async () => ({ accessKeyId: "a", secretAccessKey: "b", expiration }));
  const locks = open({ ...server.clientOptions(proxy), credentials });
  await locks.using("cached", () => undefined);
  proxy.refuse();
  proxy.reset();
  await expect(locks.ping()).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  await proxy.heal();
  await locks.using("cached", () => undefined);
  expect(credentials).toHaveBeenCalledTimes(1);

  const body = { __type: "com.amazon.coral.service#UnrecognizedClientException" };
  await server.behave({ replies: { "*": { status: 400, body, count: 1 } } });
  await expect(locks.inspect("cached")).rejects.toMatchObject({ code: "BACKEND_REJECTED" });
  await locks.using("cached", () => undefined);
  expect(credentials).toHaveBeenCalledTimes(2);
});

test("a replaced connection does not wait forever for a credential source that hangs", async () => {
  let isHung = false;
  async function credentials() {
    if (isHung) await new Promise(() => undefined);
    return { accessKeyId: "dummy", secretAccessKey: "dummy", expiration: new Date() };
  }
  const locks = open({ credentials, commandTimeoutMs: 300, connectTimeoutMs: 1_000 });
  await locks.using("hung", () => undefined, { unavailableMs: 30_000 });
  isHung = true;
  await expect(locks.ping()).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  isHung = false;
  expect(await locks.using("hung", () => "ran", { unavailableMs: 30_000 })).toBe("ran");
});

test("an election without any source of credentials fails at once", async () => {
  await expect(open().lead("dispatcher", () => "elected")).rejects.toMatchObject({
    code: "BACKEND_REJECTED",
    message: expect.stringContaining("found no credentials"),
  });
});
