import { createRequire } from "node:module";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { dynamodb } from "@holdfast/dynamodb";
import { etcd } from "@holdfast/etcd";
import { kubernetes } from "@holdfast/kubernetes";
import { mongodb } from "@holdfast/mongodb";
import { mysql } from "@holdfast/mysql";
import {
  postgres,
  postgresTable,
  tryWithTransactionLock,
  withTransactionLock,
} from "@holdfast/postgres";
import { redis } from "@holdfast/redis";
import { redlock } from "@holdfast/redlock";
import { zookeeper } from "@holdfast/zookeeper";
import { KubeConfig } from "@kubernetes/client-node";
import { Etcd3 } from "etcd3";
import { Redis } from "ioredis";
import { MongoClient } from "mongodb";
import { createPool } from "mysql2/promise";
import { createClient } from "redis";
import { expect, test } from "vitest";

// `pg` has no type declarations.
const pg = createRequire(import.meta.url)("pg");

// None of these clients connects before its first command.
const ioredis = new Redis({ lazyConnect: true });
const endpoint = "http://127.0.0.1:1";
const credentials = { accessKeyId: "test", secretAccessKey: "test" };
const dynamodbClient = new DynamoDBClient({ endpoint, region: "local", credentials });

test.each([
  ["redis(an ioredis client)", () => redis(ioredis as never), "{ client }"],
  ["redis(a node-redis client)", () => redis(createClient() as never), "{ client }"],
  ["redis(url)", () => redis("redis://:secret@127.0.0.1" as never), "{ url }"],
  ["redlock(clients)", () => redlock([ioredis] as never), "{ clients }"],
  ["redlock(urls)", () => redlock(["redis://:secret@127.0.0.1"] as never), "{ urls }"],
  ["postgresTable(pool)", () => postgresTable(new pg.Pool() as never), "{ pool }"],
  ["postgres(pool)", () => postgres(new pg.Pool() as never), "postgresTable({ pool })"],
  ["mysql(a promise pool)", () => mysql(createPool({}) as never), "{ pool }"],
  ["mysql(a callback pool)", () => mysql(createPool({}).pool as never), "{ pool }"],
  [
    "mongodb(client)",
    () => mongodb(new MongoClient("mongodb://127.0.0.1:1") as never),
    "{ client }",
  ],
  ["dynamodb(client)", () => dynamodb(dynamodbClient as never), "{ client }"],
  ["etcd(client)", () => etcd(new Etcd3({ hosts: endpoint }) as never), "{ client }"],
  ["kubernetes(client)", () => kubernetes(new KubeConfig() as never), "{ client }"],
  ["zookeeper(hosts)", () => zookeeper("127.0.0.1:1" as never), "{ hosts }"],
])("%s throws a TypeError that names the option", (_title, call, advice) => {
  expect(call).toThrow(TypeError);
  expect(call).toThrow(advice);
  expect(call).not.toThrow("secret");
});

const pending = Promise.resolve(createClient()) as never;

test.each([
  ["redis", () => redis({ client: pending }), "client"],
  ["redlock", () => redlock({ clients: [pending, ioredis, createClient()] }), "clients[0]: client"],
  ["postgresTable", () => postgresTable({ pool: pending }), "pool"],
  ["mysql", () => mysql({ pool: pending }), "pool"],
  ["mongodb", () => mongodb({ client: pending }), "client"],
  ["dynamodb", () => dynamodb({ client: pending, table: "locks" }), "client"],
  ["etcd", () => etcd({ client: pending }), "client"],
  ["kubernetes", () => kubernetes({ client: pending, namespace: "a" }), "client"],
])("%s reports a client that was not awaited", (_title, call, option) => {
  expect(call).toThrow(TypeError);
  expect(call).toThrow(`${option} is a promise; await it`);
});

test.each(Object.entries({ withTransactionLock, tryWithTransactionLock }))(
  "%s reports a promise as its client or work",
  async (_title, lock) => {
    await expect(lock(pending, "a", () => {})).rejects.toThrow("client is a promise; await it");
    await expect(lock(new pg.Client(), "a", pending)).rejects.toThrow(
      "already started without the lock",
    );
  },
);

test("a misspelled option is still named if the options are an instance of a class", () => {
  class Options {
    readonly url = "redis://127.0.0.1:1";
    readonly prefx = "app:";
  }
  expect(() => redis(new Options())).toThrow("did you mean prefix?");
});
