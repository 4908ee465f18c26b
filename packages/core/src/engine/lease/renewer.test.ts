import { describe, expect, test } from "vitest";
import { LockError } from "../../api/lock-error.ts";
import { memory } from "../../built-in/memory/memory-provider.ts";
import type { RenewOutcome, RenewRequest } from "../../provider/provider.ts";
import { type ManualClock, manualClock } from "../../time/manual-clock.ts";
import { resolveLocksOptions, type Settings } from "../options/settings.ts";
import { Holding } from "./holding.ts";
import { Renewer } from "./renewer.ts";

type Answer = (requests: readonly RenewRequest[]) => unknown;

interface Scene {
  readonly clock: ManualClock;
  readonly renewer: Renewer;
  /** The time and lock names of each renewal request. */
  readonly sent: [number, string][];
  /** The time, lock name and reason of each reported loss. */
  readonly lost: [number, string, string][];
  readonly provider: { answer: Answer };
  /** Registers a holding with the renewer. Times are relative to now. */
  hold(name: string, wanted?: Wanted): Holding;
}

interface Wanted {
  readonly ttlMs?: number;
  readonly renewMs?: number;
  readonly deadlineMs?: number;
  readonly renewable?: boolean;
  readonly state?: string;
}

const NEVER = new Promise<never>(() => undefined);

function scene(fraction = 0.5): Scene {
  const clock = manualClock();
  const sent: Scene["sent"] = [];
  const lost: Scene["lost"] = [];
  const provider: Scene["provider"] = { answer: () => NEVER };
  const settings: Settings = resolveLocksOptions({
    random: { holderId: () => "", fraction: () => fraction },
    provider: Object.assign(memory({ clock }), {
      renew(requests: readonly RenewRequest[]) {
        sent.push([clock.monotonicMs(), requests.map(({ name }) => name).join(" ")]);
        return provider.answer(requests) as Promise<readonly RenewOutcome[]>;
      },
    }),
    clock,
  });
  const renewer = new Renewer(settings);
  return {
    clock,
    renewer,
    sent,
    lost,
    provider,
    hold(name, wanted = {}) {
      const { ttlMs = 3_000, renewMs = 1_000, deadlineMs = 2_900, renewable = true } = wanted;
      const nowMs = clock.monotonicMs();
      const granted = { ttlMs, validMs: ttlMs, fencingToken: 1n };
      const holding = new Holding(
        { name, holderId: `holder of ${name}`, ttlMs, renewable },
        wanted.state === undefined ? granted : { ...granted, state: wanted.state },
        { acceptedAtMs: nowMs, deadlineMs: nowMs + deadlineMs, renewAtMs: nowMs + renewMs },
      );
      holding.owner = {
        onLost: (_, why) => lost.push([clock.monotonicMs(), name, why]),
        onRenewalDue: () => undefined,
      };
      renewer.add(holding);
      return holding;
    },
  };
}

/** Renews every lease for the given duration, counted from the request. */
function renewing(
  { clock }: Scene,
  validMs = 3_000,
  fencingToken: bigint | undefined = 1n,
): Answer {
  return async (requests) =>
    requests.map(() => ({
      status: "renewed",
      sentAtMs: clock.monotonicMs(),
      validMs,
      fencingToken,
    }));
}

describe("renewals are sent", () => {
  test("when they are due, and not before", async () => {
    const made = scene();
    made.provider.answer = renewing(made);
    made.hold("a");
    await made.clock.advance(999);
    expect(made.sent).toEqual([]);
    await made.clock.advance(1);
    expect(made.sent).toEqual([[1_000, "a"]]);
    // Renewal is due after a third of the granted validity, counted from the send time.
    await made.clock.advance(1_000);
    expect(made.sent).toEqual([
      [1_000, "a"],
      [2_000, "a"],
    ]);
  });

  test("on time for each lease, even if a lease that is added later is due earlier", async () => {
    const made = scene();
    made.hold("late", { renewMs: 2_000, deadlineMs: 9_000 });
    made.hold("early", { renewMs: 500, deadlineMs: 9_000 });
    await made.clock.advance(2_000);
    expect(made.sent[0]).toEqual([500, "early"]);
    expect(made.sent.at(-1)).toEqual([2_000, "late"]);
    expect(made.clock.pendingTimers).toBe(1);
  });

  test("in one batch with renewals that are due within a thirtieth of their TTL", async () => {
    const made = scene();
    made.hold("a");
    made.hold("b", { renewMs: 1_100 });
    made.hold("c", { renewMs: 1_101 });
    await made.clock.advance(1_000);
    expect(made.sent).toEqual([[1_000, "a b"]]);
    await made.clock.advance(101);
    expect(made.sent.at(-1)).toEqual([1_101, "c"]);
  });

  test("in batches that omit leases with renewal disabled or already in flight", async () => {
    const made = scene();
    const held = made.hold("ends", { renewMs: Number.POSITIVE_INFINITY, deadlineMs: 1_050 });
    const asked = made.hold("asked", { renewMs: 5_000, deadlineMs: 3_210 });
    void made.renewer.renew(asked);
    // The response timeout is a third of the remaining validity.
    expect(asked.wakeAtMs).toBe(1_070);
    made.hold("near", { renewMs: 1_090 });
    made.hold("a");
    await made.clock.advance(1_000);
    expect(made.sent).toEqual([
      [0, "asked"],
      [1_000, "a"],
    ]);
    expect(held.ended).toBe(false);
  });

  test("only until the lease reaches maxHoldMs", async () => {
    const made = scene();
    made.provider.answer = renewing(made);
    const over = made.hold("over", { renewMs: 1_050 });
    over.maxHoldAtMs = 1_000;
    made.hold("a");
    await made.clock.advance(1_049);
    expect(made.sent).toEqual([[1_000, "a"]]);
    await made.clock.advance(1_000);
    expect(made.sent.map(([, names]) => names)).toEqual(["a", "a"]);
    expect(over.renewAtMs).toBe(Number.POSITIVE_INFINITY);
    await made.clock.advance(851);
    expect(made.lost).toEqual([[2_900, "over", "max-hold"]]);
  });

  test("immediately after a local hand-off from a lease with renew: false to a lease that is renewed", async () => {
    const made = scene();
    const holding = made.hold("a", { renewMs: Number.POSITIVE_INFINITY });
    made.renewer.resume(holding);
    await made.clock.advance(0);
    expect(made.sent).toEqual([[0, "a"]]);
    const other = made.hold("b");
    made.renewer.resume(other);
    expect(other.renewAtMs).toBe(1_000);
    const plain = made.hold("c", { renewMs: Number.POSITIVE_INFINITY, renewable: false });
    made.renewer.resume(plain);
    expect(plain.renewAtMs).toBe(Number.POSITIVE_INFINITY);
  });
});

describe("a renewal without a response", () => {
  test("G-19 is overdue after a third of the validity, and retried at once", async () => {
    const made = scene(0.999);
    made.hold("a", { renewMs: 1_000, deadlineMs: 2_805 });
    await made.clock.advance(2_100);
    expect(made.sent.map(([atMs]) => atMs)).toEqual([1_000, 1_603, 2_005]);
  });

  test("is retried at once the first time, even if it was sent shortly before the deadline", async () => {
    const made = scene(0.999);
    made.hold("a", { renewMs: 1_000, deadlineMs: 1_300 });
    await made.clock.advance(1_299);
    expect(made.sent.map(([atMs]) => atMs)).toEqual([1_000, 1_100]);
  });

  test.each([
    { fraction: 0, failsAfterMs: 0, retryAtMs: 1_150 },
    { fraction: 0.5, failsAfterMs: 0, retryAtMs: 1_225 },
    { fraction: 0.999, failsAfterMs: 0, retryAtMs: 1_300 },
    { fraction: 0.5, failsAfterMs: 100, retryAtMs: 1_225 },
    { fraction: 0.5, failsAfterMs: 500, retryAtMs: 1_505 },
  ])(
    "G-19 is retried once it has failed and up to a tenth of the TTL has passed since its start: %o",
    async ({ fraction, failsAfterMs, retryAtMs }) => {
      const made = scene(fraction);
      made.provider.answer = () =>
        new Promise((resolve) => {
          made.clock.setTimer(failsAfterMs, () => resolve([{ status: "unknown" }]));
        });
      made.hold("a");
      await made.clock.advance(1_600);
      expect(made.sent[1]).toEqual([retryAtMs, "a"]);
    },
  );

  test("marks its retries as overdue, until one of them succeeds", async () => {
    const made = scene();
    const marks: (boolean | undefined)[] = [];
    made.provider.answer = (requests) => {
      marks.push(requests[0]?.isOverdue);
      return marks.length < 3 ? NEVER : renewing(made)(requests);
    };
    made.hold("a");
    await made.clock.advance(3_500);
    expect(marks).toEqual([undefined, true, true, undefined]);
  });

  test("is not repeated if its response arrived while the event loop was blocked", async () => {
    const made = scene();
    let respond = (): void => undefined;
    made.provider.answer = (requests) => {
      const outcomes = renewing(made)(requests);
      return new Promise((resolve) => {
        respond = () => resolve(outcomes);
      });
    };
    made.hold("a");
    await made.clock.advance(1_000);
    made.clock.stall(800);
    await made.clock.advance(0);
    respond();
    await made.clock.advance(50);
    expect(made.sent).toEqual([[1_000, "a"]]);
  });

  test("is retried after 5 ms to 1 s", async () => {
    const long = scene(0.999);
    long.provider.answer = () => Promise.reject(new Error("a driver's"));
    long.hold("a", { ttlMs: 60_000, renewMs: 1_000, deadlineMs: 59_000 });
    await long.clock.advance(2_000);
    expect(long.sent.map(([atMs]) => atMs)).toEqual([1_000, 2_000]);
    const short = scene(0);
    short.provider.answer = long.provider.answer;
    short.hold("a", { ttlMs: 60, renewMs: 10, deadlineMs: 50 });
    await short.clock.advance(20);
    expect(short.sent.map(([atMs]) => atMs)).toEqual([10, 15, 20]);
  });

  test("is not retried if it was manual and the lease has renew: false", async () => {
    const made = scene();
    made.provider.answer = async () => [{ status: "unknown", cause: undefined }];
    const holding = made.hold("a", { renewable: false, renewMs: Number.POSITIVE_INFINITY });
    await expect(made.renewer.renew(holding)).rejects.toMatchObject({ outcome: "unknown" });
    expect(holding.renewAtMs).toBe(Number.POSITIVE_INFINITY);
    await made.clock.advance(2_899);
    expect(made.sent).toHaveLength(1);
  });

  test("is assumed if the provider throws or returns no outcome", async () => {
    for (const answer of [
      () => {
        throw new LockError("BACKEND_UNAVAILABLE", "thrown");
      },
      async () => [],
    ]) {
      const made = scene();
      made.provider.answer = answer;
      const holding = made.hold("a");
      const error = await made.renewer.renew(holding).catch((reason: unknown) => reason);
      expect(error).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "unknown" });
      expect(holding.renewal).toBeUndefined();
      expect(holding.renewAtMs).toBe(225);
    }
  });
});

describe("a renewal response", () => {
  test("updates the deadline, the next renewal and the token", async () => {
    const made = scene();
    made.provider.answer = renewing(made, 3_000, 9n);
    const holding = made.hold("a");
    await made.clock.advance(500);
    expect(await made.renewer.renew(holding)).toBe(2_938);
    // The drift allowance is 1% + 2 ms, and the safety margin is 1%.
    expect([holding.deadlineMs, holding.renewAtMs]).toEqual([3_438, 1_500]);
    expect([holding.serverToken, holding.validMs]).toEqual([9n, 3_000]);
  });

  test("without a token keeps the previous token", async () => {
    const made = scene();
    made.provider.answer = async () => [
      { status: "renewed", sentAtMs: 0, validMs: 3_000, fencingToken: undefined },
    ];
    const holding = made.hold("a");
    await made.renewer.renew(holding);
    expect(holding.serverToken).toBe(1n);
  });

  test("that confirms an earlier deadline does not shorten the lease", async () => {
    const made = scene();
    made.provider.answer = renewing(made, 1_000, 9n);
    const holding = made.hold("a");
    expect(await made.renewer.renew(holding)).toBe(2_900);
    expect([holding.deadlineMs, holding.serverToken, holding.validMs]).toEqual([2_900, 1n, 3_000]);
  });

  test("for a lease with renew: false schedules no further renewal", async () => {
    const made = scene();
    made.provider.answer = renewing(made);
    const holding = made.hold("a", { renewable: false, renewMs: Number.POSITIVE_INFINITY });
    await made.renewer.renew(holding);
    expect([holding.deadlineMs, holding.renewAtMs]).toEqual([2_938, Number.POSITIVE_INFINITY]);
  });

  test("after the deadline does not renew the lease", async () => {
    const made = scene();
    const holding = made.hold("a");
    made.provider.answer = async () => [{ status: "unknown", cause: undefined }];
    const renewal = made.renewer.renew(holding).catch((reason: unknown) => reason);
    made.clock.stall(2_900);
    expect(await renewal).toMatchObject({ code: "LEASE_LOST", why: "ended" });
    expect(made.lost).toEqual([[2_900, "a", "expired"]]);
  });

  test("that reports a loss notifies the owner once", async () => {
    const made = scene();
    made.provider.answer = async () => [{ status: "lost", why: "deleted" }];
    const holding = made.hold("a");
    const renewals = [made.renewer.renew(holding), made.renewer.renew(holding)];
    for (const { status } of await Promise.allSettled(renewals)) expect(status).toBe("rejected");
    made.renewer.lose(holding, "again");
    expect(made.lost).toEqual([[0, "a", "deleted"]]);
    expect([holding.ended, made.renewer.size]).toEqual([true, 0]);
  });

  test("that arrives out of order does not affect the next renewal", async () => {
    const made = scene();
    const answers: ((outcomes: readonly RenewOutcome[]) => void)[] = [];
    made.provider.answer = () => new Promise((resolve) => answers.push(resolve));
    const holding = made.hold("a", { renewMs: 0, deadlineMs: 2_900 });
    await made.clock.advance(1_300);
    expect(made.sent).toHaveLength(2);
    const { renewal } = holding;
    answers[0]?.([{ status: "unknown", cause: undefined }]);
    await made.clock.advance(0);
    expect(holding.renewal).toBe(renewal);
    answers[1]?.([{ status: "renewed", sentAtMs: 1_300, validMs: 3_000, fencingToken: 1n }]);
    await made.clock.advance(0);
    expect(holding.renewal).toBeUndefined();
    expect(holding.deadlineMs).toBe(4_238);
  });

  test("is requested with the grant's state", async () => {
    const made = scene();
    const asked: RenewRequest[] = [];
    made.provider.answer = async (requests) => {
      asked.push(...requests);
      return [];
    };
    for (const holding of [made.hold("a"), made.hold("b", { state: "its own" })]) {
      await made.renewer.renew(holding).catch(() => undefined);
    }
    const base = { ttlMs: 3_000 };
    expect(asked).toEqual([
      { ...base, name: "a", holderId: "holder of a" },
      { ...base, name: "b", holderId: "holder of b", state: "its own" },
    ]);
  });
});

describe("lease expiry and removal", () => {
  test("a lease expires exactly at its deadline, before any renewal", async () => {
    const made = scene();
    made.hold("a", { renewMs: 2_900 });
    await made.clock.advance(2_899);
    expect(made.lost).toEqual([]);
    await made.clock.advance(1);
    expect([made.lost, made.sent]).toEqual([[[2_900, "a", "expired"]], []]);
  });

  test("an expiry has the reason max-hold exactly from maxHoldMs", async () => {
    for (const [maxHoldAtMs, why] of [
      [2_900, "max-hold"],
      [2_901, "expired"],
    ] as const) {
      const made = scene();
      made.hold("a", { renewMs: Number.POSITIVE_INFINITY }).maxHoldAtMs = maxHoldAtMs;
      await made.clock.advance(3_000);
      expect(made.lost).toEqual([[2_900, "a", why]]);
    }
  });

  test("leases that an expiry callback removes are not renewed in the same tick", async () => {
    const made = scene();
    const other = made.hold("other", { renewMs: 2_850, deadlineMs: 9_000 });
    made.hold("a", { renewMs: 9_000, deadlineMs: 2_850 }).owner = {
      onLost: () => made.renewer.remove(other),
      onRenewalDue: () => undefined,
    };
    await made.clock.advance(3_000);
    expect(made.sent).toEqual([]);
  });

  test("a removed lease reports no expiry and leaves at most one timer", async () => {
    const made = scene();
    const holdings = ["a", "b", "c"].map((name) => made.hold(name));
    expect([...made.renewer.values()].length).toBe(3);
    for (const holding of holdings) made.renewer.remove(holding);
    expect([made.renewer.size, made.clock.pendingTimers]).toEqual([0, 1]);
    await made.clock.advance(10_000);
    expect([made.lost, made.sent, made.clock.pendingTimers]).toEqual([[], [], 0]);
  });

  test("stopping the renewer leaves no timer, and a later lease is still tracked", async () => {
    const made = scene();
    made.renewer.remove(made.hold("a"));
    made.renewer.stop();
    expect(made.clock.pendingTimers).toBe(0);
    made.hold("b", { renewMs: 1_500 });
    await made.clock.advance(1_500);
    expect(made.sent).toEqual([[1_500, "b"]]);
  });

  test("detachRenewalsSettled() waits for the renewals of detached leases", async () => {
    const made = scene();
    let answer: (outcomes: readonly RenewOutcome[]) => void = () => undefined;
    made.provider.answer = () => new Promise((resolve) => (answer = resolve));
    const holding = made.hold("a");
    made.renewer.renewBeforeDetach(holding);
    made.renewer.remove(holding);
    let isParted = false;
    void made.renewer.detachRenewalsSettled().then(() => {
      isParted = true;
    });
    await made.clock.advance(10);
    expect(isParted).toBe(false);
    answer([]);
    await made.clock.advance(0);
    expect(isParted).toBe(true);
    await made.renewer.detachRenewalsSettled();
  });
});
