import { expect, test } from "vitest";
import { slotOf } from "./slot-of.ts";

test("slots follow the cluster specification, including hash tags", () => {
  // The CRC16 check value, and results of `CLUSTER KEYSLOT`.
  expect(slotOf("123456789")).toBe(0x31c3);
  expect(slotOf("foo")).toBe(12_182);
  expect(slotOf("{user1000}.following")).toBe(slotOf("user1000"));
  expect(slotOf("holdfast:{schlüssel}:q")).toBe(slotOf("schlüssel"));
  for (const whole of ["foo{}{bar}", "foo{bar", "foo}bar{"])
    expect(slotOf(whole)).not.toBe(slotOf("bar"));
  expect(slotOf("foo{{bar}}zap")).toBe(slotOf("{bar"));
  expect(slotOf("")).toBe(0);
});
