import type { Deployment } from "@holdfast/backends";
import type { ChaosDeployment } from "@holdfast/backends/chaos/fault";
import type { EtcdDeployment } from "@holdfast/backends/etcd/faults";
import { fixture as etcdFixture } from "@holdfast/backends/etcd/fixture";
import { fixture as postgresFixture } from "@holdfast/backends/postgres/fixture";
import { fixture as redisFixture } from "@holdfast/backends/redis/fixture";
import type { PostgresServer, RedisServer } from "@holdfast/test-servers";
import { ensureServers, RespClient, until } from "@holdfast/test-servers";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { deploy } from "../src/deploy.ts";

const TIMEOUT_MS = 60_000;
const found = await ensureServers(["redis", "postgres", "etcd"]);
for (const one of found) if (!one.available) process.stderr.write(`${one.explanation}\n`);
const isAvailable = (kind: string): boolean =>
  found.some((one) => one.kind === kind && one.available);

/** Waits until the servers have noticed that the client disconnected. */
async function becomesClean(deployment: ChaosDeployment): Promise<void> {
  await until(
    "nothing is left",
    async () => (await deployment.leftovers()).length === 0,
    TIMEOUT_MS,
  );
}

describe.runIf(isAvailable("redis"))("leftovers on a Redis deployment", () => {
  let deployment: ChaosDeployment<Deployment<RedisServer>>;

  beforeAll(async () => {
    deployment = await deploy(redisFixture);
  }, TIMEOUT_MS);

  afterAll(async () => {
    await deployment[Symbol.asyncDispose]();
  });

  async function command(...args: readonly (string | number)[]): Promise<void> {
    for (const { server } of deployment.members) await server.command(...args);
  }

  test("lock keys, queue keys and unrelated keys are reported", async () => {
    for (const key of ["holdfast:{orders}", "holdfast:{orders}:q", "another"]) {
      await command("SET", key, "left", "PX", 60_000);
      expect(await deployment.leftovers()).toEqual([`key ${key}`]);
      await command("DEL", key);
    }
  });

  test("the fence counter and expiring tombstones are not leftovers", async () => {
    await command("SET", "holdfast:fence", 7);
    await command("SET", "holdfast:{orders}:t:someone", "left", "PX", 60_000);
    expect(await deployment.leftovers()).toEqual([]);
    await command("FLUSHALL");
  });

  test("a tombstone without a TTL is a leftover", async () => {
    const key = "holdfast:{orders}:t:someone";
    await command("SET", key, "left");
    const [left = ""] = await deployment.leftovers();
    expect(left).toMatch(`key ${key}`);
    await command("DEL", key);
  });

  test("a tombstone with too long a TTL is a leftover", async () => {
    const key = "holdfast:{orders}:t:someone";
    await command("SET", key, "left", "PX", 60 * 60_000);
    expect(await deployment.leftovers()).toEqual([`key ${key} with too long a TTL`]);
    await command("DEL", key);
  });

  test("a connected client and its connection are leftovers", async () => {
    const [member] = deployment.members;
    if (member === undefined) throw new Error("the deployment has no member");
    const client = await RespClient.connect({ host: member.proxy.host, port: member.proxy.port });
    await client.command("PING");
    const left = await deployment.leftovers();
    expect(left[0]).toMatch(/^client id=/);
    expect(left[1]).toMatch(/^1 connections through the proxy/);
    client.close();
    await becomesClean(deployment);
  });
});

describe.runIf(isAvailable("postgres"))("leftovers on a Postgres deployment", () => {
  let deployment: ChaosDeployment<Deployment<PostgresServer>>;

  beforeAll(async () => {
    deployment = await deploy(postgresFixture);
  }, TIMEOUT_MS);

  afterAll(async () => {
    await deployment[Symbol.asyncDispose]();
  }, TIMEOUT_MS);

  test("a session and its advisory locks are leftovers", async () => {
    expect(await deployment.leftovers()).toEqual([]);
    const client = new pg.Client({ connectionString: deployment.url, application_name: "test" });
    await client.connect();
    await client.query("SELECT pg_advisory_lock(7)");
    const left = (await deployment.leftovers()).join("\n");
    expect(left).toMatch(/session \d+ of test, idle/);
    expect(left).toMatch(/advisory lock 0:7 of session/);
    expect(left).toMatch(/1 connections through the proxy/);
    await client.end();
    await becomesClean(deployment);
  });
});

describe.runIf(isAvailable("etcd"))("leftovers on an etcd deployment", () => {
  let deployment: ChaosDeployment<EtcdDeployment>;

  beforeAll(async () => {
    deployment = await deploy(etcdFixture);
  }, TIMEOUT_MS);

  afterAll(async () => {
    await deployment[Symbol.asyncDispose]();
  }, TIMEOUT_MS);

  test("keys and leases are leftovers", async () => {
    expect(await deployment.leftovers()).toEqual([]);
    const [member] = deployment.members;
    if (member === undefined) throw new Error("the deployment has no member");
    const { ID } = await member.server.ask("/v3/lease/grant", { TTL: "60" });
    const key = Buffer.from("holdfast/orders/1").toString("base64");
    await member.server.ask("/v3/kv/put", { key, value: "", lease: ID });
    expect(await deployment.leftovers()).toEqual(["key holdfast/orders/1", `lease ${ID}`]);
    await member.server.ask("/v3/lease/revoke", { ID });
    expect(await deployment.leftovers()).toEqual([]);
  });
});
