import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { startRedis } from "@holdfast/test-servers";
import { expect, onTestFinished, test } from "vitest";
import { redis } from "../src/index.ts";
import { releaseLock, request, take } from "./requests.ts";

const COMMAND_ENDS = "tracing:ioredis:command:asyncEnd";

test("a tracer of ioredis sees the error or the reply of a lock command", async () => {
  await using server = await startRedis();
  await using provider = redis({ url: server.url, driver: "ioredis" });
  const ended: unknown[] = [];
  const record = (message: unknown): void => void ended.push(message);
  subscribe(COMMAND_ENDS, record);
  onTestFinished(() => void unsubscribe(COMMAND_ENDS, record));
  expect(await releaseLock(provider, await take(provider, request("a")))).toBe("released");
  // A new server has not cached the script, so the first command fails.
  expect(ended).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ command: "evalsha", error: expect.any(Error) }),
      expect.objectContaining({ command: "eval", result: expect.anything() }),
    ]),
  );
});
