import { ACQUIRE, evalInFull } from "@holdfast/redis/scripts";
import { type RedisServer, startRedis } from "@holdfast/test-servers";
import { assert, property } from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { SimulatedRedis } from "../src/redis/simulated-redis.ts";
import { batchSteps, type Step, steps } from "./differential/steps.ts";
import { difference, outcomeOf } from "./differential/two-servers.ts";

type RealClient = Awaited<ReturnType<RedisServer["connect"]>>;

interface Timed {
  readonly atMs: number | undefined;
  readonly reply: unknown;
}

const EXPIRY_ROUNDS = 20;
const EXPIRY_ROUNDS_MAX = 300;
const EXPIRY_MS = 12;
const SAMPLES_PER_PIPELINE = 100;
/** Keeps the server busy for a fraction of a millisecond. */
const SPIN = ["EVAL", "for i = 1, 50000 do end", "0"];
const ABSENT = -2;
const BATCH_RUNS = 200;
const RUNS = process.env["HOLDFAST_LONG_TESTS"] === "1" ? 1_500 : 250;

let server: RedisServer;

beforeAll(async () => {
  server = await startRedis();
});

afterAll(async () => {
  await server.stop();
});

describe("the simulated server", () => {
  test("matches a real server's replies and data for any commands", async () => {
    await using client = await server.connect();
    const claim = property(steps, async (sequence) => {
      expect(await difference(client, sequence)).toBe(undefined);
    });
    await assert(claim, { numRuns: RUNS });
  }, 120_000);

  test("matches a real server on batches of shared locks and of votes", async () => {
    await using client = await server.connect();
    const claim = property(batchSteps, async (sequence) => {
      expect(await difference(client, sequence)).toBe(undefined);
    });
    await assert(claim, { numRuns: BATCH_RUNS });
  }, 120_000);

  test("reads the same clock that TIME reports", async () => {
    await using client = await server.connect();
    const script = await client.command("SCRIPT", "LOAD", ACQUIRE.text);
    const keys = ["5", "lock", "fence", "none", "queue", "waiters"];
    const acquire = ["EVALSHA", String(script), ...keys, "h:", "10000", ":0:"];
    await client.command("FLUSHALL");
    const replies = await pipelined(client, [["TIME"], acquire, ["TIME"]]);
    const [beforeUs, afterUs] = [microsOf(replies[0]), microsOf(replies[2])];
    const tokenUs = Number(String(replies[1]));
    expect(tokenUs).toBeGreaterThanOrEqual(beforeUs);
    expect(tokenUs).toBeLessThanOrEqual(afterUs);
    const simulated = new SimulatedRedis({ nowUs: () => tokenUs, runId: "run" });
    expect(simulated.execute(evalInFull(ACQUIRE, ...acquire.slice(2)))).toBe(replies[1]);
  });

  test("expires a key in the same millisecond", async () => {
    await using client = await server.connect();
    const compared: unknown[] = [];
    for (let round = 0; round < EXPIRY_ROUNDS_MAX; round += 1) {
      compared.push(...(await compareExpiry(client)));
      const isEnough = compared.length > EXPIRY_ROUNDS && compared.includes(0);
      if (isEnough && round + 1 >= EXPIRY_ROUNDS) break;
    }
    expect(compared.length).toBeGreaterThan(EXPIRY_ROUNDS);
    expect(compared).toContain(0);
  });

  test("reports run_id, uptime and the eviction policy in a real server's format", async () => {
    const simulated = new SimulatedRedis({ nowUs: () => 0, runId: "run" });
    const words = String(simulated.execute(["INFO", "server"])).matchAll(/^\w+(?=:)/gm);
    const real = String(await server.command("INFO"));
    for (const [word] of words) expect(real).toMatch(new RegExp(`^${word}:\\w+\\r$`, "m"));
  });
});

const SET_COUNTER: Step = { kind: "setFence", fence: "fence", value: { fromNowUs: -1 } };

/** A skipped token would make a difference if the counter were missing or near its limit. */
function keepsCounter(step: Step): boolean {
  return "key" in step ? step.key !== "fence" : !["setFence", "flushAll"].includes(step.kind);
}

test("G-06 a batch has the same outcome as its items one by one", async () => {
  const claim = property(batchSteps, (sequence) => {
    const batched = [SET_COUNTER, ...sequence.filter(keepsCounter)];
    const single = batched.flatMap((step) => (step.kind === "batch" ? step.parts : step));
    expect(outcomeOf(batched)).toBe(outcomeOf(single));
  });
  await assert(claim, { numRuns: RUNS });
});

/**
 * Polls a key's PTTL until the key expires, and compares it with the simulated server. Returns the compared values; a
 * sample is skipped if its exact millisecond is unknown.
 */
async function compareExpiry(client: RealClient): Promise<readonly unknown[]> {
  const set = ["SET", "key", "value", "PX", String(EXPIRY_MS)];
  const [made, samples] = await Promise.all([timed(client, set), sampleTtl(client)]);
  if (made.atMs === undefined) return [];
  let nowUs = made.atMs * 1_000;
  const simulated = new SimulatedRedis({ nowUs: () => nowUs, runId: "run" });
  simulated.execute(set);
  const compared: unknown[] = [];
  for (const { atMs, reply } of samples) {
    if (atMs === undefined) continue;
    nowUs = atMs * 1_000;
    expect(simulated.execute(["PTTL", "key"])).toBe(reply);
    compared.push(reply);
  }
  return compared;
}

/** Reads the key's PTTL until the key is absent. The server spaces the samples, because a round trip can outlast the TTL. */
async function sampleTtl(client: RealClient): Promise<readonly Timed[]> {
  const sample = async (): Promise<Timed> => {
    const [ttl] = await Promise.all([timed(client, ["PTTL", "key"]), client.command(...SPIN)]);
    return ttl;
  };
  const samples: Timed[] = [];
  while (samples.at(-1)?.reply !== ABSENT) {
    samples.push(...(await Promise.all(Array.from({ length: SAMPLES_PER_PIPELINE }, sample))));
  }
  return samples.slice(0, samples.findIndex(({ reply }) => reply === ABSENT) + 1);
}

/** Pipelines the commands, so that they run close together in time. */
function pipelined(client: RealClient, commands: readonly string[][]): Promise<readonly unknown[]> {
  return Promise.all(commands.map((command) => client.command(...command)));
}

/** Returns a command's reply and the server's millisecond in which it ran, or undefined if it may have spanned two. */
async function timed(client: RealClient, command: string[]): Promise<Timed> {
  const [before, reply, after] = await pipelined(client, [["TIME"], command, ["TIME"]]);
  const [beforeMs, afterMs] = [before, after].map((time) => Math.floor(microsOf(time) / 1_000));
  return { atMs: beforeMs === afterMs ? beforeMs : undefined, reply };
}

function microsOf(time: unknown): number {
  const [seconds, micros] = time as string[];
  return Number(seconds) * 1_000_000 + Number(micros);
}
