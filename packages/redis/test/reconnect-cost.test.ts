import { systemRandom } from "@holdfast/core";
import { startRedis } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { openDriver } from "../src/driver/open-driver.ts";
import { parseUrl } from "../src/driver/parse-url.ts";

test("node-redis connections with different targets share one class, which is expensive to build", async () => {
  await using server = await startRedis();
  const settings = { driver: "redis", tls: undefined, connectTimeoutMs: 10_000 } as const;
  const classes = new Set<unknown>();
  for (const database of [0, 1]) {
    const target = parseUrl(`${server.url}/${database}`);
    const { connection, close } = await openDriver({ ...settings, target, random: systemRandom });
    expect(await new Promise((resolve) => connection.onceReady(resolve))).toBeUndefined();
    expect(String(await connection.send(["CLIENT", "INFO"]))).toContain(` db=${database} `);
    classes.add(Reflect.get(connection, "client").constructor);
    close();
  }
  expect(classes.size).toBe(1);
});
