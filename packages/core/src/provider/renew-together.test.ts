import { expect, test } from "vitest";
import type { RenewOutcome, RenewRequest } from "./provider.ts";
import { renewAt, renewTogether } from "./renew-together.ts";

const REQUESTS: readonly RenewRequest[] = ["a", "b", "c", "d", "e"].map((name) => {
  return { name, holderId: name, ttlMs: 1_000 };
});

const lost = ({ name }: RenewRequest): RenewOutcome => ({ status: "lost", why: name });

test("each batch of renewals has its own results, in request order", async () => {
  const parts: number[] = [];
  const outcomes = await renewTogether(REQUESTS, 2, async (part) => {
    parts.push(part.length);
    if (part[0]?.name === "c") throw new Error("no answer");
    return part.map(lost);
  });
  expect(parts).toEqual([2, 2, 1]);
  expect(outcomes.map(({ status }) => status)).toEqual([
    "lost",
    "lost",
    "unknown",
    "unknown",
    "lost",
  ]);
  expect(outcomes[4]).toEqual({ status: "lost", why: "e" });
});

test("no empty batch is sent", async () => {
  const parts: number[] = [];
  const renew = async (part: readonly RenewRequest[]) => {
    parts.push(part.length);
    return part.map(lost);
  };
  await renewTogether(REQUESTS.slice(0, 4), 2, renew);
  await renewTogether([], 2, renew);
  expect(parts).toEqual([2, 2]);
});

test("an omitted renewal is reported as omitted", async () => {
  const [outcome] = await renewAt({ renew: async () => [] }, REQUESTS);
  expect(outcome).toMatchObject({
    cause: { message: expect.stringContaining("fewer renewal outcomes") },
  });
});

test("G-03 a missing outcome, a throw or a rejection counts as unknown, never as a loss", async () => {
  const broken = [
    async () => undefined,
    async () => [],
    () => Promise.reject(new Error("a bug")),
    () => {
      throw new Error("a bug");
    },
  ];
  for (const renew of broken) {
    const outcomes = await renewAt({ renew } as never, REQUESTS);
    expect(outcomes.map(({ status }) => status)).toEqual(REQUESTS.map(() => "unknown"));
  }
});
