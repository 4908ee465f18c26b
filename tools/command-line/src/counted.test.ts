import { expect, test } from "vitest";
import { counted } from "./counted.ts";

test("only a count of one uses the singular", () => {
  const formatted = [0, 1, 2_000].map((count) => counted(count, "fault"));
  expect(formatted).toEqual(["0 faults", "1 fault", "2,000 faults"]);
  expect(counted(1, "loss", "losses")).toBe("1 loss");
  expect(counted(2, "loss", "losses")).toBe("2 losses");
});
