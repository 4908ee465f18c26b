import { describe, expect, test } from "vitest";
import { QuorumHoldings } from "./holding-registry.ts";
import type { QuorumHolding } from "./quorum-holding.ts";

function holding(holderId: string, endsAtMs: number): QuorumHolding {
  const isNothing = { isWon: false, isReleased: false, release: undefined };
  return { name: "a", holderId, seats: [], token: undefined, endsAtMs, ...isNothing };
}

describe("tracked holders", () => {
  test("expired entries are evicted on insertion, oldest first", () => {
    const holdings = new QuorumHoldings();
    for (const [holderId, endsAtMs] of [
      ["first", 10],
      ["second", 20],
      ["third", 30],
    ] as const) {
      holdings.keep(holding(holderId, endsAtMs), 0);
    }
    holdings.keep(holding("fourth", 40), 20);
    const left = ["first", "second", "third", "fourth"].filter((id) => holdings.get(id));
    expect(left).toEqual(["third", "fourth"]);
  });

  test("a deleted entry is no longer found", () => {
    const holdings = new QuorumHoldings();
    holdings.keep(holding("mine", 10), 0);
    holdings.delete("mine");
    expect(holdings.get("mine")).toBeUndefined();
  });
});
