import { afterAll, expect, test } from "vitest";
import { startRedis } from "../../tools/test-servers/dist/index.js";
import { Installations } from "./installations.ts";
import { load } from "./outcome-calls.ts";

const installations = new Installations();
afterAll(() => installations.remove());

test("connectLocks uses its own adapter although a dependency has imported that of 0.2.0", async () => {
  await using server = await startRedis();
  load(installations, "0.2.0", "holdfast/redis");
  await using locks = await load(installations, "current").connectLocks(server.url);
  // The adapter of 0.2.0 has no owned locks.
  expect(await locks.owned("orders/42", "checkout").tryAcquire()).toBeDefined();
});
