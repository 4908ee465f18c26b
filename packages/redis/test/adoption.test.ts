import { createLocks } from "@holdfast/core";
import { startRedis } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { redis } from "../src/index.ts";

test("adopt reports a denied permission, and the ticket works once it is granted", async () => {
  const worker = { name: "worker", password: "worker", rules: "~other* &* +@all" };
  await using server = await startRedis({ users: [worker] });
  await using sender = createLocks({ provider: redis({ url: server.url }) });
  const url = `redis://worker:worker@${server.host}:${server.port}`;
  await using adopter = createLocks({ provider: redis({ url }) });
  const ticket = (await sender.acquire("export", { ttlMs: 60_000 })).detach();
  await expect(adopter.adopt(ticket)).rejects.toMatchObject({
    code: "BACKEND_REJECTED",
    lockName: "export",
    message: expect.stringContaining("lacks the permission"),
  });
  await server.command("ACL", "SETUSER", "worker", "~*");
  expect(await (await adopter.adopt(ticket)).release()).toBe("released");
});
