import { describe, expect, test } from "vitest";
import type { MemorySample } from "./memory-sample.ts";
import { slopeOf } from "./slope.ts";

const MIB = 2 ** 20;

describe("the slope of a heap", () => {
  test("equals the bytes leaked per cycle", () => {
    const slope = slopeOf(samples(1_000_000, (cycles) => 5 * MIB + 3 * cycles));
    expect(slope.leastSquares).toBeCloseTo(3, 6);
    expect(slope.median).toBeCloseTo(3, 6);
    expect(slope.verdict).toBe("leaks");
  });

  test("is reported as flat for a long run without a leak", () => {
    const slope = slopeOf(
      samples(1_000_000, (cycles) => 5 * MIB + (((cycles / 50_000) * 17_389) % 50_000)),
    );
    expect(slope.verdict).toBe("flat");
    expect(Math.abs(slope.median)).toBeLessThan(0.1);
  });

  test("counts as a leak from one byte per cycle", () => {
    expect(slopeOf(samples(1_000_000, (cycles) => MIB + cycles)).verdict).toBe("leaks");
    expect(slopeOf(samples(1_000_000, (cycles) => MIB + 0.9 * cycles)).verdict).toBe("flat");
  });

  test("includes buffers outside the heap", () => {
    const leaking = samples(1_000_000, () => MIB).map((sample) => ({
      ...sample,
      externalBytes: 2 * sample.cycles,
    }));
    expect(slopeOf(leaking).verdict).toBe("leaks");
  });

  test("is affected by one outlier with least squares, but not with the median", () => {
    const slope = slopeOf(samples(1_000_000, (cycles) => (cycles > 980_000 ? 40 * MIB : 5 * MIB)));
    expect(slope.leastSquares).toBeGreaterThan(1);
    expect(slope.median).toBe(0);
  });

  test("of a short run detects a large leak, but cannot rule out a small leak", () => {
    expect(slopeOf(samples(5_000, (cycles) => MIB + 500 * cycles)).verdict).toBe("leaks");
    expect(slopeOf(samples(5_000, (cycles) => MIB + 5 * cycles)).verdict).toBe("too-short");
    expect(slopeOf(samples(5_000, () => MIB)).verdict).toBe("too-short");
  });

  test("is inconclusive with too few samples", () => {
    expect(slopeOf([]).verdict).toBe("too-short");
    expect(slopeOf(samples(1_000_000, () => MIB).slice(0, 4)).verdict).toBe("too-short");
  });
});

/** Returns 20 evenly spaced samples up to `cyclesMax`. */
function samples(cyclesMax: number, heapBytes: (cycles: number) => number): MemorySample[] {
  return Array.from({ length: 20 }, (_, index) => {
    const cycles = ((index + 1) * cyclesMax) / 20;
    return { cycles, heapBytes: heapBytes(cycles), externalBytes: 0, residentBytes: 0 };
  });
}
