import { inspect } from "node:util";
import { bridge, createLocks, file, memory, noop, quorum } from "@holdfast/core";
import { dynamodb } from "@holdfast/dynamodb";
import { etcd } from "@holdfast/etcd";
import { kubernetes } from "@holdfast/kubernetes";
import { mongodb } from "@holdfast/mongodb";
import { mysql } from "@holdfast/mysql";
import { postgres, postgresTable } from "@holdfast/postgres";
import { redis } from "@holdfast/redis";
import { redlock } from "@holdfast/redlock";
import { zookeeper } from "@holdfast/zookeeper";
import { expect, test } from "vitest";

const PASSWORD = "s3cret";
const MISPLACED = [
  `redis://app:${PASSWORD}@127.0.0.1/shop`,
  `postgres://127.0.0.1/shop?password=${PASSWORD}&options={}\n`,
  `host=127.0.0.1 password=${PASSWORD}`,
];

const locks = () => createLocks({ provider: memory() });

type Call = (options: never) => unknown;
const CALLS: readonly (readonly [name: string, call: Call, valid: object])[] = [
  ["createLocks", createLocks, { provider: memory() }],
  [
    "acquire",
    (options) =>
      locks()
        .acquire("name", options)
        .then((lease) => lease.release()),
    {},
  ],
  ["close", (options) => locks().close(options), {}],
  ["memory", memory, {}],
  ["noop", noop, {}],
  ["file", file, {}],
  ["quorum", (options) => quorum([memory()], options), { fencing: false }],
  ["bridge", bridge, { id: "move", from: memory(), to: memory() }],
  ["redis", redis, { url: "redis://127.0.0.1:1" }],
  ["redlock", redlock, { urls: ["redis://127.0.0.1:1"] }],
  ["postgres", postgres, { url: "postgres://127.0.0.1:1/shop" }],
  ["postgresTable", postgresTable, { url: "postgres://127.0.0.1:1/shop" }],
  ["mysql", mysql, { url: "mysql://127.0.0.1:1/shop" }],
  ["mongodb", mongodb, { url: "mongodb://127.0.0.1:1/shop" }],
  ["dynamodb", dynamodb, {}],
  ["kubernetes", kubernetes, { namespace: "shop" }],
  ["etcd", etcd, { hosts: "127.0.0.1:1" }],
  ["zookeeper", zookeeper, { hosts: "127.0.0.1:1" }],
];

/** The error as `console.log` prints it, or an empty string if the call succeeds. */
async function printedError(call: Call, options: unknown): Promise<string> {
  try {
    await call(options as never);
    return "";
  } catch (error) {
    return inspect(error, { depth: 5 });
  }
}

test.each(CALLS)("%s rejects a URL in place of options without quoting it", async (_name, call) => {
  for (const text of MISPLACED) {
    const printed = await printedError(call, text);
    expect(printed).toMatch(/^TypeError: /);
    expect(printed).not.toContain(PASSWORD);
  }
});

test.each(CALLS)(
  "%s never quotes a URL in an option's value or key",
  async (_name, call, valid) => {
    const unknown = await printedError(call, { ...valid, misspelled: true });
    const keys = /unknown option "misspelled" in .*; valid options: (.*)/.exec(unknown)?.[1];
    expect(keys).toBeDefined();
    for (const text of MISPLACED) {
      for (const key of [...String(keys).split(", "), text]) {
        for (const value of [text, [text], { [text]: text }]) {
          expect(await printedError(call, { ...valid, [key]: value })).not.toContain(PASSWORD);
        }
      }
    }
  },
);
