import { expect, test } from "vitest";
import { redlockBench } from "./bench.ts";

const cliUrl = (...urls: string[]) => redlockBench.strategies?.[0]?.cliUrl?.({ urls });

test("the command's URL keeps the servers' credentials and database", () => {
  expect(cliUrl("redis://:pw@a:1/2", "redis://:pw@b:1/2")).toMatch(/^redlock:\/\/:pw@a:1,b:1\/2\?/);
  expect(() => cliUrl("redis://:pw@a", "redis://:other@b")).toThrow(/same credentials/);
});

test("the command does not connect to TLS servers without TLS", () => {
  expect(() => cliUrl("rediss://:pw@a", "rediss://:pw@b")).toThrow(/cannot enable TLS/);
});
