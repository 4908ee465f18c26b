import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sparkline, supportsSparklines } from "./sparkline.ts";

test("each value is drawn as a block of proportional height", () => {
  expect(sparkline([0, 4, 8, null, 2])).toBe("▁▅█ ▃");
  expect(sparkline([5, 5])).toBe("██");
  expect(sparkline([0, 0])).toBe("▁▁");
  expect(sparkline([-1, 0, 1])).toBe("▁▅█");
  expect(sparkline([])).toBe("");
});

test("a sparkline has one character per value", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.option(fc.float({ noNaN: true, noDefaultInfinity: true }))),
      (values) => {
        expect(sparkline(values)).toMatch(new RegExp(`^[▁-█ ]{${values.length}}$`));
      },
    ),
  );
});

test("sparklines are disabled for pipes and the Linux console", () => {
  expect(supportsSparklines({ isTTY: false }, "xterm-256color")).toBe(false);
  expect(supportsSparklines({ isTTY: true }, "linux")).toBe(false);
  expect(supportsSparklines({ isTTY: true }, "xterm-256color")).toBe(true);
});
