import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { type RedisServer, startRedis } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";

/** The command objects of ioredis raise its figure to between 1,500 and 1,800. */
const BYTES_MAX = { ioredis: 2_500, redis: 1_000 };

let server: RedisServer;

beforeAll(async () => {
  server = await startRedis();
});
afterAll(() => server.stop());

test.for(["ioredis", "redis"] as const)(
  "many callers promote little memory to the old generation: %s",
  async (driver) => {
    const program = fileURLToPath(new URL("gc-promotion-child.mjs", import.meta.url));
    const env = { ...process.env, OLD_URL: server.url, OLD_DRIVER: driver };
    const { stdout } = await promisify(execFile)(process.execPath, [program], { env });
    expect(Number(stdout)).toBeGreaterThan(0);
    expect(Number(stdout)).toBeLessThan(BYTES_MAX[driver]);
  },
);
