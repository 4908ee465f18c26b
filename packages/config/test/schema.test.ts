// biome-ignore-all lint/suspicious/noTemplateCurlyInString: this is how configurations write variables.
import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { createLocks, type LocksOptions, memory, type QuorumOptions, quorum } from "@holdfast/core";
import type { EtcdHostsOptions } from "@holdfast/etcd";
import { etcd } from "@holdfast/etcd";
import { type PostgresUrlOptions, postgres } from "@holdfast/postgres";
import { type RedisUrlOptions, redis } from "@holdfast/redis";
import { type RedlockUrlsOptions, redlock } from "@holdfast/redlock";
import { Ajv2020 } from "ajv/dist/2020.js";
import * as fc from "fast-check";
import { describe, expect, expectTypeOf, test } from "vitest";
import {
  type BackendOptions,
  configJsonSchema,
  connectLocks,
  type HoldfastConfig,
} from "../src/index.ts";
import type { COMMAND_FIELDS } from "../src/kinds/command-fields.ts";
import { type ETCD_FIELDS, etcdKind } from "../src/kinds/etcd-kind.ts";
import type { LOCK_PREFIX_FIELDS } from "../src/kinds/lock-prefix-fields.ts";
import { type POSTGRES_FIELDS, postgresKind } from "../src/kinds/postgres-kind.ts";
import { type QUORUM_FIELDS, quorumKind } from "../src/kinds/quorum-kind.ts";
import { type REDIS_FIELDS, redisKind } from "../src/kinds/redis-kind.ts";
import type { REDIS_SERVER_FIELDS } from "../src/kinds/redis-server-fields.ts";
import { type REDLOCK_FIELDS, redlockKind } from "../src/kinds/redlock-kind.ts";
import type { VOTE_FIELDS } from "../src/kinds/vote-fields.ts";
import { LOCKS_FIELDS } from "../src/locks-fields.ts";
import type { Properties, Schema } from "../src/schema/schema.ts";

const RUNS = 3_000;
type Given = "clock" | "random" | "client" | "tls" | "url" | "hosts" | "auth";

describe("the option tables", () => {
  test("list exactly the serializable options of their package", () => {
    type KeyValue = keyof typeof COMMAND_FIELDS | keyof typeof LOCK_PREFIX_FIELDS;
    type Server = keyof typeof REDIS_SERVER_FIELDS | KeyValue;
    expectTypeOf<keyof typeof REDIS_FIELDS | Server>().toEqualTypeOf<
      Exclude<keyof RedisUrlOptions, Given>
    >();
    type Votes = keyof typeof VOTE_FIELDS;
    expectTypeOf<keyof typeof REDLOCK_FIELDS | Server | Votes>().toEqualTypeOf<
      Exclude<keyof RedlockUrlsOptions, Given | "clients">
    >();
    expectTypeOf<keyof typeof POSTGRES_FIELDS | keyof typeof COMMAND_FIELDS>().toEqualTypeOf<
      Exclude<keyof PostgresUrlOptions, Given | "connection" | "key">
    >();
    expectTypeOf<keyof typeof ETCD_FIELDS | KeyValue>().toEqualTypeOf<
      Exclude<keyof EtcdHostsOptions, Given>
    >();
    expectTypeOf<keyof typeof QUORUM_FIELDS | Votes>().toEqualTypeOf<
      Exclude<keyof QuorumOptions, Given | "name" | "memberNames"> | "member"
    >();
    expectTypeOf<keyof typeof LOCKS_FIELDS>().toEqualTypeOf<
      Exclude<keyof LocksOptions, Given | "provider"> | "blockedMsMax"
    >();
  });

  const urls = ["redis://a", "redis://b", "redis://c"];
  const members = () => [memory(), memory(), memory()];
  const { blockedMsMax: _, ...locksFields } = LOCKS_FIELDS;
  const makers: Readonly<Record<string, readonly [Properties, (options: object) => unknown]>> = {
    redis: [redisKind.fields, (options) => redis({ url: "redis://a", ...options })],
    redlock: [redlockKind.fields, (options) => redlock({ urls, ...options })],
    postgres: [postgresKind.fields, (options) => postgres({ url: "postgres://a", ...options })],
    etcd: [etcdKind.fields, (options) => etcd({ hosts: "a:1", ...options })],
    quorum: [quorumKind.fields, (options) => quorum(members(), options)],
    locks: [locksFields, (options) => createLocks({ provider: memory(), ...options })],
  };
  /** Ranges that depend on another option. The package checks them, not the schema. */
  const relative: Readonly<Record<string, object>> = {
    "redlock.restartGuardMs": { ttlMsMax: 86_400_000 },
    "redlock.proposalSlackMs": { ttlMsMax: 86_400_000 },
    "quorum.restartGuardMs": { ttlMsMax: 86_400_000 },
    "quorum.proposalSlackMs": { ttlMsMax: 86_400_000 },
    "locks.ttlMs": { ttlMsMax: 31_536_000_000, driftMs: 0, marginMs: 0 },
    "locks.backoffMsMin": { backoffMsMax: 31_536_000_000 },
    "locks.backoffMsMax": { backoffMsMin: 1 },
  };
  const numbers = Object.entries(makers).flatMap(([kind, [fields, make]]) =>
    Object.entries(fields).flatMap(([option, schema]) =>
      "minimum" in schema ? [{ kind, option, schema, make }] : [],
    ),
  );

  test.each(numbers)("have the range of $kind's $option", ({ kind, option, schema, make }) => {
    const beside = relative[`${kind}.${option}`] ?? {};
    const step = schema.type === "integer" ? 1 : 0.5;
    const accepts = (value: number) => () => make({ ...beside, [option]: value });
    expect(accepts(schema.minimum)).not.toThrow();
    expect(accepts(schema.minimum - step)).toThrow();
    expect(accepts(schema.maximum + step)).toThrow();
  });
});

test("the shipped schema matches the option tables", () => {
  const file = new URL("../dist/holdfast.schema.json", import.meta.url);
  expect(JSON.parse(readFileSync(file, "utf8"))).toEqual(configJsonSchema());
});

const isValid = new Ajv2020({ strict: false }).compile(configJsonSchema());

/** Returns the result of connecting with this configuration and an empty environment. */
async function connects(config: object): Promise<boolean> {
  try {
    const options = { cwd: tmpdir(), env: {}, backend: "main" };
    const locks = await connectLocks(config as HoldfastConfig, options);
    await locks.close();
    return true;
  } catch {
    return false;
  }
}

test("the JSON schema and runtime validation agree on every backend option", async () => {
  const tables: Readonly<Record<string, Properties>> = {
    "memory:": {},
    "redis://a": redisKind.fields,
    "postgres://a/b": postgresKind.fields,
    "etcd://a": etcdKind.fields,
  };
  const one = fc.constantFrom(...Object.keys(tables)).chain((url) => {
    const fields: Properties = { ...tables[url], ...LOCKS_FIELDS, unknown: { type: "boolean" } };
    // Skip options whose validity depends on other options or on the installed drivers. `blockedMsMax` has its own test.
    const keys = Object.keys(fields).filter(
      (key) => !/^(ttlMs|drift|margin|backoff|driver|tls|minHold|units|blocked)/.test(key),
    );
    return fc
      .constantFrom(...keys)
      .chain((key) =>
        fc.tuple(fc.constant(url), fc.constant(key), valueNear(fields[key] as Schema)),
      );
  });
  let valid = 0;
  // Many generated cases are equal, and connecting takes most of the time.
  const results = new Map<string, boolean>();
  await fc.assert(
    fc.property(one, async ([url, key, value]) => {
      const config = { backends: { main: { url, [key]: value } } };
      const says = isValid(config);
      if (says) valid += 1;
      const text = JSON.stringify(config);
      results.set(text, results.get(text) ?? (await connects(config)));
      expect(results.get(text)).toBe(says);
    }),
    { numRuns: RUNS },
  );
  expect(valid).toBeGreaterThan(RUNS / 10);
});

test("the JSON schema and runtime validation agree on the bounds of blockedMsMax", async () => {
  // Not generated, because every valid value starts a thread.
  const { minimum, maximum } = LOCKS_FIELDS.blockedMsMax;
  for (const blockedMsMax of [
    minimum - 1,
    minimum,
    minimum + 0.5,
    maximum,
    maximum + 1,
    "1s",
    null,
  ]) {
    const config = { backends: { main: { url: "memory:", blockedMsMax } } };
    expect(await connects(config), String(blockedMsMax)).toBe(isValid(config));
  }
});

/** Generates values inside, on and just outside the bounds of a schema. */
function valueNear(schema: Schema): fc.Arbitrary<unknown> {
  const others = fc.oneof(fc.constant(null), fc.boolean(), fc.constant("text"), fc.integer());
  if ("minimum" in schema) {
    const { minimum, maximum } = schema;
    return fc.oneof(
      fc.constantFrom(minimum, maximum, minimum - 1, maximum + 1, minimum + 0.5),
      others,
    );
  }
  if ("enum" in schema) return fc.oneof(fc.constantFrom(...(schema.enum ?? [])), others);
  // Text that contains a variable can be validated only when connecting.
  const text = fc
    .string({ unit: "grapheme-ascii", maxLength: 70 })
    .filter((one) => !one.includes("${"));
  return fc.oneof(
    text,
    fc.constantFrom("a/", "/a", "a//b", "{", "12", "1e3", "", "\u0007"),
    others,
  );
}

test("the types match the option tables", () => {
  expectTypeOf<BackendOptions["ttlMs"]>().toEqualTypeOf<number | undefined>();
  expectTypeOf<BackendOptions["driver"]>().toEqualTypeOf<
    "ioredis" | "redis" | "iovalkey" | undefined
  >();
  expectTypeOf<BackendOptions["limits"]>().toExtend<
    { readonly leasesMax?: number | undefined } | undefined
  >();
  expectTypeOf<BackendOptions["member"]>().toEqualTypeOf<
    readonly (string | BackendOptions)[] | undefined
  >();
});
