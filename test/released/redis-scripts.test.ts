import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  type LockProvider,
  type ReleaseRequest,
  systemRandom,
} from "../../packages/core/dist/index.js";
import { type RedisServer, startRedis, until } from "../../tools/test-servers/dist/index.js";
import { Installations, isBundledRelease, RELEASES, type Version } from "./installations.ts";

/**
 * Runs the released and current Redis scripts on one server in random order. Locks must stay exclusive, and tokens must
 * increase whichever version issued them.
 */
const STEP_COUNT = 1_500;
const GRANT_COUNT_MIN = 500;
const NAMES = ["a", "b"] as const;
/** Long enough that no lock expires during the test. */
const TTL_MS = 600_000;

interface Held extends ReleaseRequest {
  readonly by: LockProvider;
}

const installations = new Installations();
const providers: LockProvider[] = [];
let server: RedisServer;

beforeAll(async () => {
  server = await startRedis();
  for (const version of [...RELEASES, "current"] as const) {
    const redis = await redisOf(version);
    for (const driver of ["ioredis", "redis"]) providers.push(redis({ url: server.url, driver }));
  }
  for (const provider of providers) {
    await until("it is connected", async () => {
      return await Promise.resolve(provider.ping?.()).then(
        () => true,
        () => false,
      );
    });
  }
});

afterAll(async () => {
  for (const provider of providers) await provider[Symbol.asyncDispose]();
  await server?.stop();
  installations.remove();
});

async function redisOf(version: Version): Promise<(options: object) => LockProvider> {
  const { resolve } = createRequire(path.join(installations.folderOf(version), "program.js"));
  const file = resolve(isBundledRelease(version) ? "holdfast/redis" : "@holdfast/redis");
  const loaded = await import(pathToFileURL(file).href);
  return loaded.redis;
}

function oneOf<Value>(values: readonly Value[]): Value {
  return values[Math.floor(systemRandom.fraction() * values.length)] as Value;
}

test("G-01 G-04 released and current scripts exclude each other, and their tokens rise together", async () => {
  const holders = new Map<string, Held>();
  const tokens = new Map<string, bigint>();
  let grantCount = 0;

  const asked = (name: string) => {
    const holderId = systemRandom.holderId();
    return { name, holderId, ttlMs: TTL_MS, mode: "exclusive", renewable: true } as const;
  };
  const granted = (by: LockProvider, request: ReturnType<typeof asked>, token: unknown): void => {
    const { name, holderId, ttlMs } = request;
    expect(holders.get(name)).toBeUndefined();
    expect(token).toBeGreaterThan(tokens.get(name) ?? 0n);
    tokens.set(name, token as bigint);
    holders.set(name, { name, holderId, ttlMs, inDoubt: false, by });
    grantCount += 1;
  };
  const attempt = async (name: string): Promise<void> => {
    const [by, request] = [oneOf(providers), asked(name)];
    const answer = await by.tryAcquire(request);
    expect(answer.granted).toBe(!holders.has(name));
    if (answer.granted) granted(by, request, answer.fencingToken);
  };
  const end = async ({ by, ...request }: Held): Promise<void> => {
    holders.delete(request.name);
    expect(await by.release({ ...request, inDoubt: oneOf([false, false, true]) })).toBe("released");
  };
  /** Queues some waiters. Each must be granted in order, whichever version releases the lock. */
  const queue = async (name: string): Promise<void> => {
    const waiting: (() => Promise<void>)[] = [];
    for (let place = 1; place <= oneOf([1, 2, 3]); place += 1) {
      const [by, request] = [oneOf(providers), asked(name)];
      const answer = by.enqueue?.({ ...request, signal: new AbortController().signal });
      await until("it waits", async () => {
        return (await server.command("ZSCORE", `holdfast:{${name}}:q`, request.holderId)) !== null;
      });
      waiting.push(async () => {
        await end(holders.get(name) as Held);
        const grant = await answer;
        granted(by, request, grant?.granted && grant.fencingToken);
      });
    }
    for (const turn of waiting) await turn();
  };

  for (let step = 0; step < STEP_COUNT; step += 1) {
    const name = oneOf(NAMES);
    const held = holders.get(name);
    const action =
      held === undefined ? "attempt" : oneOf(["attempt", "end", "end", "queue", "renew", "die"]);
    if (held === undefined || action === "attempt") await attempt(name);
    else if (action === "end") await end(held);
    else if (action === "queue") await queue(name);
    else if (action === "renew") {
      const [outcome] = await held.by.renew([held]);
      expect(outcome).toMatchObject({ status: "renewed", fencingToken: tokens.get(name) });
    } else {
      holders.delete(name);
      await server.command("DEL", `holdfast:{${name}}`);
    }
  }
  expect(grantCount).toBeGreaterThan(GRANT_COUNT_MIN);
}, 120_000);
