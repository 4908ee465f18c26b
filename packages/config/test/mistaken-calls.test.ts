import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { memory } from "@holdfast/core";
import { Redis } from "ioredis";
import { MongoClient } from "mongodb";
import { createPool } from "mysql2";
import { createClient } from "redis";
import { expect, onTestFinished, test } from "vitest";
import { connectLocks } from "../src/index.ts";

const ADAPTER = "createLocks({ provider: redis({ client }) })";

test.each([
  ["an ioredis client", () => new Redis({ lazyConnect: true }), ADAPTER],
  ["a node-redis client", () => createClient(), ADAPTER],
  ["a mysql2 pool", () => createPool({}), ADAPTER],
  ["a MongoClient", () => new MongoClient("mongodb://localhost"), ADAPTER],
  ["a DynamoDBClient", () => new DynamoDBClient({ region: "eu-west-1" }), ADAPTER],
  ["{ client }", () => ({ client: createClient() }), ADAPTER],
  ["a provider", () => memory(), "createLocks({ provider })"],
  ["{ provider }", () => ({ provider: memory() }), "createLocks({ provider })"],
  ["a URL object", () => new URL("redis://localhost"), "pass its href"],
])("connectLocks names the correct call for %s", async (_mistake, create, advice) => {
  await expect(connectLocks(create() as never)).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining(advice),
  });
});

test("connectLocks accepts a configuration that is an object of a class", async () => {
  class Settings {
    readonly url = "memory:";
  }
  await using locks = await connectLocks(new Settings());
  expect(await locks.using("a", () => 1)).toBe(1);
});

test("connectLocks refuses a promise of its options", async () => {
  const connecting = connectLocks("memory:", Promise.resolve({ waitMs: 0 }) as never);
  await expect(connecting).rejects.toThrow("not an instance of Promise");
});

test("connectLocks suggests its own options for a misspelling", async () => {
  const connecting = connectLocks("memory:", { enviroment: "test" } as never);
  await expect(connecting).rejects.toThrow("did you mean environment?");
});

test.each(
  ["timeout", "retryCount"].flatMap((key) => [
    { key, place: "its options", config: "memory:", options: { [key]: 3 } },
    { key, place: "a URL", config: `memory:?${key}=3`, options: {} },
    { key, place: "a backend", config: { url: "memory:", [key]: 3 }, options: {} },
  ]),
)("connectLocks suggests waitMs for $key in $place", async ({ config, options }) => {
  await expect(connectLocks(config, options)).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining("did you mean waitMs?"),
  });
});

test.each([
  [{ prefix: "shop:" }, "connectLocks({ url, prefix })"],
  [{ table: "locks" }, "connectLocks({ url, table })"],
  [{ url: "memory:" }, "connectLocks(url)"],
])("connectLocks names the place of the backend option %j", async (options, call) => {
  await expect(connectLocks("memory:", options as never)).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining(`set it in the first argument, as in ${call}`),
  });
});

test.each([
  [{ requireFencing: true }, "connectLocks(undefined, { requireFencing })"],
  [{ environment: "test" }, "connectLocks(undefined, { environment })"],
  [{ backends: { main: "memory:" }, ttlMs: 5_000 }, "connectLocks(config, { ttlMs })"],
])("connectLocks names the place of its own option in %j", async (config, call) => {
  await expect(connectLocks(config as never)).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining(`pass it in the second argument, as in ${call}`),
  });
});

test.each(["uri", "connectionString"])("connectLocks suggests url for %s", async (key) => {
  await expect(connectLocks({ ttlMs: 5_000, [key]: "memory:" } as never)).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining("did you mean url?"),
  });
});

test.each([
  ["//", "<redacted key>"],
  ["zookeeper.client.secure", "zookeeper.client.secure"],
  ["ttlMs", "ttlMs"],
])("the unknown key %s in a file is shown as %s", async (key, shown) => {
  const cwd = mkdtempSync(path.join(tmpdir(), "holdfast-keys-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const config = { [key]: "a comment", backends: { main: "memory:" } };
  writeFileSync(path.join(cwd, "holdfast.config.json"), JSON.stringify(config));
  await expect(connectLocks(undefined, { cwd, env: {} })).rejects.toThrow(
    `holdfast.config.json: ${shown} is not a configuration key; expected one of $schema,`,
  );
});

test.each([
  ["redis://127.0.0.1:1/x", /^url: the database must/],
  [undefined, /^HOLDFAST_URL: the database must/],
  [{ url: "redis://127.0.0.1:1/x" }, /^config\.url: the database must/],
  ["redis+sentinel://127.0.0.1:1/main/x", /^url: the database must/],
  ["redis+sentinel://127.0.0.1:1/main/99999", /^url: the database must/],
  ["redlock://127.0.0.1:1,127.0.0.1:2,127.0.0.1:3/x", /^url: urls\[0\]: the database must/],
  ["mysql://127.0.0.1:1", /^url must/],
])("the error for %j does not repeat the prefix url", async (config, message) => {
  const env = { HOLDFAST_URL: "redis://127.0.0.1:1/x" };
  await expect(connectLocks(config, { env })).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringMatching(message),
  });
});

test("once warns about the first everyMs below one second in a process", async () => {
  const program = `
    import { connectLocks } from "@holdfast/config";
    const locks = await connectLocks("memory:");
    for (const everyMs of [1000, 60, 30]) await locks.once("job/" + everyMs, () => {}, { everyMs });
    await locks.close();`;
  const { stderr } = await promisify(execFile)(
    process.execPath,
    ["--input-type=module", "-e", program],
    { cwd: import.meta.dirname },
  );
  expect(stderr.match(/\[HOLDFAST_SHORT_INTERVAL\].*/g)).toEqual([
    expect.stringMatching(/"job\/60".*pass 60000/),
  ]);
});
