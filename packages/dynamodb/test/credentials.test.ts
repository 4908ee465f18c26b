import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { createLocks, type LockManager } from "@holdfast/core";
import { startDynalite, startFaultProxy } from "@holdfast/test-servers";
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { type DynamodbOptions, dynamodb } from "../src/index.ts";

const server = await startDynalite();
const { endpoint, region } = server.clientOptions();

afterEach(() => vi.unstubAllEnvs());
afterAll(() => server.stop());

function open(options: DynamodbOptions = {}) {
  vi.stubEnv("AWS_ACCESS_KEY_ID", undefined);
  vi.stubEnv("AWS_SECRET_ACCESS_KEY", undefined);
  const location = options.client === undefined ? { endpoint, region } : {};
  const provider = dynamodb({ ...location, createTable: true, ...options });
  const locks = createLocks({ provider });
  onTestFinished(async () => void (await locks.close()));
  return locks;
}

/** Starts a proxy that accepts only the access key `validKey`, because dynalite accepts every key. */
async function startGate() {
  const state = { validKey: "first", rejectsNext: false };
  const gate = createServer((incoming, response) => {
    const { method, headers } = incoming;
    if (state.rejectsNext || !headers.authorization?.includes(`Credential=${state.validKey}/`)) {
      state.rejectsNext = false;
      incoming.resume();
      response.writeHead(400).end(JSON.stringify({ __type: "UnrecognizedClientException" }));
      return;
    }
    const forwarded = request({ ...server.address, method, headers, agent: false }, (upstream) => {
      upstream.pipe(response.writeHead(Number(upstream.statusCode), upstream.headers));
    });
    incoming.pipe(forwarded.on("error", () => response.destroy()));
  });
  await once(gate.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void gate.close());
  const endpoint = `http://127.0.0.1:${(gate.address() as AddressInfo).port}`;
  return Object.assign(state, { endpoint });
}

/** Runs calls on different locks at once. Returns the distinct results, of which each is `ran` or an error code. */
async function resultsOf(locks: LockManager, callCount: number): Promise<unknown[]> {
  const calls = Array.from({ length: callCount }, () =>
    locks.using(randomUUID(), () => "ran").catch(({ code }) => code),
  );
  return [...new Set(await Promise.all(calls))];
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
  expect(await locks.inspect("cached")).toMatchObject({ held: false });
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

describe.each(["its own", "a supplied"])("with %s client", (kind) => {
  const credentials = { accessKeyId: "first", secretAccessKey: "dummy" };

  function openAt({ endpoint }: { readonly endpoint: string }) {
    if (kind === "its own") return open({ endpoint, credentials });
    const client = new DynamoDBClient({ endpoint, region, credentials });
    onTestFinished(() => client.destroy());
    return open({ client });
  }

  test("an election continues each time that working credentials are rejected once", async () => {
    const gate = await startGate();
    const locks = openAt(gate);
    expect(await resultsOf(locks, 1)).toEqual(["ran"]);
    for (let round = 0; round < 2; round += 1) {
      gate.rejectsNext = true;
      expect(await locks.lead(randomUUID(), () => "elected")).toBe("elected");
      expect(gate.rejectsNext).toBe(false);
    }
  });

  test.each([1, 40])("revoked keys reject %i concurrent calls permanently", async (callCount) => {
    const gate = await startGate();
    const locks = openAt(gate);
    expect(await resultsOf(locks, 1)).toEqual(["ran"]);
    gate.validKey = "second";
    expect(await resultsOf(locks, callCount)).toEqual(["BACKEND_REJECTED"]);
    await expect(locks.inspect("revoked")).rejects.toMatchObject({ code: "BACKEND_REJECTED" });
  });

  test("keys that have never worked are rejected permanently at the first request", async () => {
    const gate = await startGate();
    gate.validKey = "second";
    await expect(openAt(gate).ping()).rejects.toMatchObject({ code: "BACKEND_REJECTED" });
  });
});

test.each([1, 40])("%i concurrent calls succeed after the keys were rotated", async (callCount) => {
  const gate = await startGate();
  // The SDK caches credentials that have no expiration.
  const credentials = async () => ({ accessKeyId: gate.validKey, secretAccessKey: "dummy" });
  const locks = open({ endpoint: gate.endpoint, credentials });
  expect(await resultsOf(locks, 1)).toEqual(["ran"]);
  gate.validKey = "second";
  expect(await resultsOf(locks, callCount)).toEqual(["ran"]);
});
