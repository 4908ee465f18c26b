import { expect, test } from "vitest";
import type { ReleaseOutcome } from "../../provider/provider.ts";
import { manualClock } from "../../time/manual-clock.ts";
import { Holding } from "./holding.ts";
import { Releaser } from "./releaser.ts";
import { NewRelease } from "./requests.ts";

const REQUEST = { name: "a", holderId: "mine", ttlMs: 1_000, inDoubt: false };

function releasing(release: () => unknown) {
  const clock = manualClock();
  const provider = { release: release as () => ReleaseOutcome };
  return { clock, releaser: new Releaser({ provider, clock, releaseTimeoutMs: 80 }) };
}

test("a release request has the required fields and the grant's state, if any", () => {
  for (const [state, more] of [
    [undefined, {}],
    ["its own", { state: "its own" }],
  ] as const) {
    const granted = { ttlMs: 1_200, validMs: 1_200, fencingToken: 1n, ...(state && { state }) };
    const holding = new Holding({ ...REQUEST, renewable: true }, granted, {
      acceptedAtMs: 0,
      deadlineMs: 900,
      renewAtMs: 300,
    });
    const expected = { ...REQUEST, mayBeUndone: true, ...more };
    expect({ ...new NewRelease(holding) }).toStrictEqual(expected);
  }
});

test("a synchronous response is the outcome and sets no timer", () => {
  for (const outcome of ["released", "absent", "unknown"] as const) {
    const { clock, releaser } = releasing(() => outcome);
    expect(releaser.release(REQUEST)).toBe(outcome);
    expect(clock.pendingTimers).toBe(0);
  }
  expect(releasing(() => "perhaps").releaser.release(REQUEST)).toBe("unknown");
});

test("an asynchronous response is the outcome and leaves no timer", async () => {
  for (const outcome of ["released", "absent", "unknown"] as const) {
    const { clock, releaser } = releasing(async () => outcome);
    const reply = releaser.release(REQUEST);
    expect(clock.pendingTimers).toBe(1);
    expect(await reply).toBe(outcome);
    expect(clock.pendingTimers).toBe(0);
  }
});

test("an invalid response counts as unknown", async () => {
  for (const answer of [
    async () => "perhaps",
    async () => undefined,
    () => undefined,
    () => Promise.reject(new Error("a driver's")),
    () => {
      throw new Error("thrown");
    },
  ]) {
    const { clock, releaser } = releasing(answer);
    expect(await releaser.release(REQUEST)).toBe("unknown");
    expect(clock.pendingTimers).toBe(0);
  }
});

test("a release without a response is unknown after the timeout", async () => {
  const { clock, releaser } = releasing(() => new Promise(() => undefined));
  let outcome: unknown;
  void Promise.resolve(releaser.release(REQUEST)).then((said) => {
    outcome = said;
  });
  await clock.advance(79);
  expect(outcome).toBeUndefined();
  await clock.advance(1);
  expect([outcome, clock.pendingTimers]).toEqual(["unknown", 0]);
});

test("a stopped releaser leaves no timer", () => {
  const { clock, releaser } = releasing(() => new Promise(() => undefined));
  void releaser.release(REQUEST);
  releaser.stop();
  expect(clock.pendingTimers).toBe(0);
});
