import { expect, test } from "vitest";
import { createLocks } from "../src/index.ts";
import { DatedService } from "./dated-service.ts";

test.each([
  { commandTimeoutMs: 2_000, connectTimeoutMs: 10_000, pauseMs: 11_000, result: "free" },
  { commandTimeoutMs: 10_000, connectTimeoutMs: 2_000, pauseMs: 11_000, result: "free" },
  {
    commandTimeoutMs: 2_000,
    connectTimeoutMs: 10_000,
    pauseMs: 1_000,
    result: "BACKEND_UNAVAILABLE",
  },
])(
  "G-15 a 3 s call that may open a socket ends with $result after $pauseMs ms, with timeouts of $commandTimeoutMs and $connectTimeoutMs ms",
  async ({ pauseMs, result, ...timeouts }) => {
    const service = new DatedService();
    const locks = createLocks({ provider: service.open(timeouts) });
    await service.run(locks.inspect("a"));
    await service.clock.advance(pauseMs);
    service.delayMs = () => 1_500;
    const outcome = locks.inspect("a").then(
      ({ held }) => (held ? "held" : "free"),
      ({ code }) => code,
    );
    expect(await service.run(outcome)).toBe(result);
    await service.run(locks.close());
  },
);
