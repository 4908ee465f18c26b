import { checkAll, type HistoryEvent, hostClock, textReport } from "@holdfast/history";
import { until } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { HandOffProcess } from "./hand-off-process.ts";
import { type Actor, Scene } from "./hand-off-scene.ts";
import { reach } from "./hand-off-steps.ts";
import {
  type Bound,
  boundOf,
  isFrom,
  type Step,
  steps,
  type Victim,
  victims,
} from "./hand-off-table.ts";

/** The extra delay allowed for a loaded machine. */
const LATE_MS = 1_000;
const TTL_MS = 2_000;
/** A TTL long enough to distinguish the expiry of a claim from the expiry of the lock. */
const LONG_TTL_MS = 6_000;
const SHORT_CLAIM_MS = 3_000;
const BACK_MS = 2_000;
/** An idle queue and any claim granted from it expire within this time. */
const EMPTY_MS = 12_000 + SHORT_CLAIM_MS + LATE_MS;
/** Each case has its own bound for the hand-off. These bounds cover the rest of the history. */
const HISTORY_BOUNDS = {
  noticeMs: LATE_MS,
  wakeUpMs: 10_000,
  handOffMs: 10_000,
  crashHandOffMs: 10_000,
  deliveryMs: 5_000,
  settleMs: 5_000,
} as const;

const clock = hostClock();
let bystanders: HandOffProcess;

beforeAll(async () => {
  bystanders = await HandOffProcess.start({ ...clock.env, HAND_OFF_IS_SHARED: "1" });
});
afterAll(() => bystanders.kill());

/** Injects the fault and resolves once it is in effect. */
async function strike(scene: Scene, victim: Victim): Promise<void> {
  const { holder, first, server } = scene;
  switch (victim) {
    case "holder killed":
      return await holder.kill();
    case "holder stopped":
      return holder.stop();
    case "first waiter killed":
      return await first.kill();
    case "first waiter stopped":
      return first.stop();
    case "Redis stopped":
      scene.fault("fault", "redis");
      return await server.pause();
    default:
      scene.fault("fault", "redis");
      return await server.kill();
  }
}

/** Restores Redis: resumes a paused server after one TTL, or restarts a killed server immediately. */
async function mendRedis(scene: Scene, { victim, ttlMs }: Plan): Promise<void> {
  if (victim === "Redis stopped") {
    await passed(ttlMs, performance.now());
    await scene.server.resume();
  } else {
    await scene.server.restart({ keepData: true });
  }
  scene.fault("heal", "redis");
}

/** Waits until the pause has outlasted the lock's TTL. */
function passed(ttlMs: number, sinceMs: number): Promise<void> {
  return until("a ttl has passed", () => performance.now() - sinceMs > ttlMs + 100);
}

/** Forwards all traffic that a step has delayed. */
async function thaw({ holder, first }: Scene): Promise<void> {
  for (const { proxy } of [holder, first]) await proxy.heal();
}

/** The role of each client for a given victim and step. */
class Plan {
  readonly step: Step;
  readonly victim: Victim;

  constructor(step: Step, victim: Victim) {
    this.step = step;
    this.victim = victim;
  }

  get isHolder(): boolean {
    return this.victim.startsWith("holder");
  }

  get isFirst(): boolean {
    return this.victim.startsWith("first");
  }

  get isRedis(): boolean {
    return this.victim.startsWith("Redis");
  }

  get bound(): Bound {
    return boundOf(this.step, this.victim);
  }

  get ttlMs(): number {
    return this.bound === "claim + 0.1 s" ? LONG_TTL_MS : TTL_MS;
  }

  get boundMs(): number {
    const boundsMs: Readonly<Record<Bound, number>> = {
      "at once": 0,
      "claim + 0.1 s": SHORT_CLAIM_MS + 100,
      "ttl + 0.1 s": this.ttlMs + 100,
      "back + 2 s": BACK_MS,
      "guard + 2 s": this.ttlMs + BACK_MS,
    };
    return boundsMs[this.bound];
  }

  /** The first waiter's process is also paused if the step requires that it has not run yet. */
  get isHarmed(): { readonly holder: boolean; readonly first: boolean } {
    const isHeldUp = this.step === "message delivered, the waiter has not run";
    return { holder: this.isHolder, first: this.isFirst || isHeldUp };
  }

  /** True if the server loses the lock, the queue and the fencing counter. */
  get isLoss(): boolean {
    return this.victim === "Redis killed, loses all";
  }

  /** True if the holder has not sent its release yet. */
  get isKept(): boolean {
    return !isFrom("release sent", this.step);
  }

  /** True if the second waiter has not joined yet. */
  get isAlone(): boolean {
    return !isFrom("both wait", this.step);
  }

  /** True if the first waiter received its grant before the fault. */
  get isGranted(): boolean {
    return isFrom("claim running, nothing renewed", this.step);
  }

  /** True if the absent holder's release arrives after the lock has a new holder. */
  get isLate(): boolean {
    return this.isHolder && this.step === "release sent";
  }

  /** Returns the clients that may get the lock next, or have just received it. */
  candidates({ first, second }: Scene): readonly Actor[] {
    const isGone = this.isFirst || (this.isRedis && this.isGranted);
    return isGone ? [second] : [first, second];
  }

  /** Returns the clients that are still waiting once `successor` has the lock. */
  others({ first, second }: Scene, successor: Actor): readonly Actor[] {
    return [first, second].filter((actor) => {
      return actor !== successor && !actor.isDead && !(actor === first && this.isGranted);
    });
  }
}

/** Injects the fault and runs its follow-up steps. Returns the time at which the lock became available. */
async function harm(scene: Scene, plan: Plan): Promise<number> {
  const { holder, first } = scene;
  await strike(scene, plan.victim);
  let sinceMs = performance.now();
  if (!plan.isLate) await thaw(scene);
  // Resume a waiter that was paused only to reach the step.
  if (!plan.isFirst) first.resume();
  if (plan.isRedis) {
    await mendRedis(scene, plan);
    sinceMs = performance.now();
  }
  if (plan.isAlone) await secondComes(scene, plan);
  // A lock that Redis lost needs no release. The holder must detect the loss itself.
  if (plan.isLoss) return sinceMs;
  if (plan.isKept && !plan.isHolder) {
    sinceMs = performance.now();
    void holder.ask("release");
  }
  if (plan.isGranted && plan.isRedis) void first.ask("release");
  return sinceMs;
}

/** Queues the second waiter behind the dead first waiter, so that the stale entry blocks it. */
async function secondComes(scene: Scene, plan: Plan): Promise<void> {
  if (plan.isFirst) await scene.isQueued(1);
  // The restart guard does not stop a new process that reaches the server before the holder has reconnected.
  if (plan.isLoss) {
    await until("the guard has started", async () =>
      String(await scene.server.command("GET", "holdfast:fence")).startsWith("0"),
    );
  }
  void scene.second.acquire();
  if (plan.isFirst) await scene.isQueued(2);
}

/** A client that resumes while another holds the lock must detect its loss or keep waiting. */
async function comeBack(scene: Scene, plan: Plan, struckMs: number): Promise<void> {
  const { holder, first } = scene;
  const victim = [holder, first].find(({ isStopped }) => isStopped);
  if (victim === undefined) return;
  await passed(plan.ttlMs, struckMs);
  const told = victim.ask("check");
  victim.resume();
  const held = plan.isHolder ? plan.isKept : plan.isGranted;
  if (held) expect((await told).assertValid).toBe("LEASE_LOST");
}

/** Lets every remaining waiter acquire and release the lock. */
async function goRound(scene: Scene, plan: Plan, successor: Actor): Promise<void> {
  await successor.ask("release");
  for (const actor of plan.others(scene, successor)) {
    const releasedMs = performance.now();
    await actor.grant;
    const tookMs = performance.now() - releasedMs;
    expect(tookMs, `until ${actor.user} has it`).toBeLessThan(BACK_MS + LATE_MS);
    expect((await actor.ask("release")).outcome).toBe("released");
  }
  const { holder, first, second } = scene;
  const living = [holder, first, second].filter(({ isDead }) => !isDead);
  await Promise.all(living.map((actor) => actor.ask("close")));
}

function problemsIn(history: readonly HistoryEvent[]): readonly string[] {
  return checkAll(history, HISTORY_BOUNDS).map((each) => textReport([each]));
}

describe.concurrent.each(victims)("G-01 G-04 G-07 G-08 fault: %s", (victim) => {
  test.each(steps)("the hand-off is safe at step: %s", { timeout: 45_000 }, async (step) => {
    const [row, column] = [steps.indexOf(step), victims.indexOf(victim)];
    const plan = new Plan(step, victim);
    await using scene = await Scene.open({
      name: `cell-${row}-${column}`,
      // Alternate between the drivers.
      driver: (row + column) % 2 === 0 ? "ioredis" : "redis",
      persistence: plan.isLoss ? "none" : "always",
      ttlMs: plan.ttlMs,
      bystanders,
      isHarmed: plan.isHarmed,
      clock,
    });
    await scene.holder.acquire();
    await reach[step](scene);
    const struckMs = performance.now();
    const sinceMs = await harm(scene, plan);
    const granted = plan.candidates(scene).map((actor) => actor.grant.then(() => actor));
    const successor = await Promise.race(granted);
    const tookMs = performance.now() - sinceMs;
    expect(tookMs, `until ${successor.user} has it`).toBeLessThan(plan.boundMs + LATE_MS);
    if (plan.isLate) await thaw(scene);
    await comeBack(scene, plan, struckMs);
    await goRound(scene, plan, successor);
    await until("nothing is left", async () => (await scene.leftovers()).length === 0, EMPTY_MS);
    expect(problemsIn(await scene.history())).toEqual([]);
  });
});
