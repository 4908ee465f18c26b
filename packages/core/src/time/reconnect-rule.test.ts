import { expect, test } from "vitest";
import { manualClock } from "./manual-clock.ts";
import { ReconnectRule } from "./reconnect-rule.ts";

const CONNECT_MS = 10_000;

function setUp() {
  const clock = manualClock();
  const rule = new ReconnectRule(clock, CONNECT_MS);
  const failsFast = (isDisconnected = true): boolean => {
    rule.recordRequest(() => isDisconnected);
    return rule.failsFast;
  };
  return { clock, rule, failsFast };
}

test("requests get the connect timeout until the first connection, and then fail fast", () => {
  const { rule, failsFast } = setUp();
  rule.recordUse();
  expect([failsFast(), rule.failsFastAfter(0)]).toEqual([false, false]);
  rule.recordConnected();
  expect([failsFast(), rule.failsFastAfter(0)]).toEqual([true, true]);
});

test("after a pause without a connection, the connect timeout applies until a request ends", async () => {
  const { clock, rule, failsFast } = setUp();
  rule.recordConnected();
  rule.recordUse();
  await clock.advance(CONNECT_MS - 1);
  expect([failsFast(), rule.failsFastAfter(0)]).toEqual([true, true]);
  await clock.advance(1);
  expect([failsFast(false), rule.failsFastAfter(0)]).toEqual([true, false]);
  // The second request finds the connection that the first has begun to open.
  expect([failsFast(), failsFast(false)]).toEqual([false, false]);
  rule.recordUse();
  expect(failsFast()).toBe(true);
});
