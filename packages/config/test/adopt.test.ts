import { expect, test } from "vitest";
import { connectLocks } from "../src/index.ts";

test("connectLocks passes the options of adopt to the selected backend", async () => {
  await using locks = await connectLocks("memory:");
  const ticket = (await locks.acquire("exports/7", { renew: false })).detach();
  const adopted = await locks.adopt(ticket, { renew: true });
  expect(adopted.detach().renewable).toBe(true);
});
