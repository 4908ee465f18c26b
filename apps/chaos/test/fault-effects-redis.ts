import type { Deployment } from "@holdfast/backends";
import type { ChaosDeployment } from "@holdfast/backends/chaos/fault";
import type { RedisServer } from "@holdfast/test-servers";
import { until } from "@holdfast/test-servers";
import { expect } from "vitest";
import { AcknowledgedCount } from "./acknowledged-count.ts";
import { closes, type FaultEffect, fails, takes } from "./fault-effect.ts";

const LOCK_KEY = "holdfast:{existing}";
const HOUR_MS = 3_600_000;
/** The clock offset is estimated from the fastest of this many final responses. */
const LAST_COUNT = 10;

type RedisEffect = FaultEffect<Deployment<RedisServer>>;

/** Creates another client's lock on every member. */
async function createLock(deployment: ChaosDeployment<Deployment<RedisServer>>): Promise<void> {
  for (const { server } of deployment.members) {
    await server.command("SET", LOCK_KEY, "another holder", "PX", HOUR_MS);
  }
}

/** Returns 1 for each member that still has the lock, and 0 for the others. */
async function lockExists(
  deployment: ChaosDeployment<Deployment<RedisServer>>,
): Promise<readonly number[]> {
  const counts: number[] = [];
  for (const { server } of deployment.members) {
    counts.push(Number(await server.command("EXISTS", LOCK_KEY)));
  }
  return counts;
}

/** Additionally expects the lock to be gone from the first `goneCount` members. */
function losesLock(effect: RedisEffect, goneCount = 1): RedisEffect {
  return {
    ...effect,
    before: createLock,
    async after(deployment) {
      const exists = await lockExists(deployment);
      expect(exists).toEqual(exists.map((_count, index) => (index < goneCount ? 0 : 1)));
    },
  };
}

/** Additionally expects the lock to survive on every member. */
function keepsLock(effect: RedisEffect): RedisEffect {
  return losesLock(effect, 0);
}

function ahead(id: string, check: (aheadMs: number) => void): RedisEffect {
  return {
    id,
    needsClock: true,
    seen: ({ aheadMs }) => check(Math.min(...aheadMs.slice(-LAST_COUNT))),
    async after(deployment) {
      for (const { clock } of deployment.servers) clock?.reset();
    },
  };
}

/** Expects the failover to lose acknowledged writes once, and the failback to lose none. */
function failsOver(id: string): RedisEffect {
  let count: AcknowledgedCount | undefined;
  return {
    id,
    async before(deployment) {
      await createLock(deployment);
      const [member] = deployment.members;
      if (member === undefined) throw new Error("the deployment has no member");
      const counting = new AcknowledgedCount(member.proxy);
      count = counting;
      await until("the counter has been incremented", () => counting.last > 0);
    },
    async after(deployment) {
      expect(await count?.stop()).toBe(1);
      expect(await lockExists(deployment)).toEqual([1]);
    },
  };
}

const LOST = /No reply/;
const REFUSED = /ECONNREFUSED/;
const CLOSED = /closed|ECONNRESET|EPIPE/;

/** The effects that are the same for a single server and for a quorum member. */
const memberEffects: readonly RedisEffect[] = [
  keepsLock(fails("replies-lost", LOST)),
  keepsLock(fails("requests-held", LOST)),
  keepsLock(fails("replies-held", LOST)),
  keepsLock(fails("black-holed", LOST)),
  keepsLock(fails("connections-refused", REFUSED)),
  keepsLock(closes("connections-reset", 3)),
  takes("latency-jittered", 300),
  closes("network-lossy", 3),
  fails("link-slow", LOST),
  keepsLock(fails("server-paused", LOST)),
  keepsLock(fails("server-killed", CLOSED)),
  ahead("server-clock-rate", (aheadMs) => expect(aheadMs).toBeGreaterThan(8)),
  ahead("server-clock-nudged", (aheadMs) => expect(aheadMs).toBeGreaterThan(2.9)),
  keepsLock(closes("clients-killed", 3)),
  keepsLock(fails("scripts-flushed", /NOSCRIPT/)),
  keepsLock(fails("memory-full", /OOM/)),
  keepsLock(fails("server-read-only", /READONLY/)),
  keepsLock(fails("server-busy", /BUSY/)),
  keepsLock(fails("password-demanded", /NOAUTH/)),
  {
    id: "notifications-lost",
    seen(first, others) {
      for (const { errors, messageCount, responseCount } of [first, ...others]) {
        expect(errors).toEqual([]);
        expect(messageCount).toBeLessThan(responseCount / 2);
      }
    },
  },
  losesLock({ id: "flushed" }),
  losesLock({ id: "lock-deleted" }),
  losesLock({ id: "locks-evicted" }),
];

export const redisEffects: readonly RedisEffect[] = [
  ...memberEffects,
  ahead("server-clock-back", (aheadMs) => expect(aheadMs).toBeLessThan(-500)),
  ahead("locks-expired-early", (aheadMs) => expect(aheadMs).toBeGreaterThan(1_900)),
  losesLock(fails("restarted-empty", CLOSED)),
  losesLock(fails("flushed-at-rest", REFUSED)),
  losesLock(closes("data-lost", 1)),
  failsOver("failed-over"),
];

export const redlockEffects: readonly RedisEffect[] = [
  ...memberEffects,
  takes("member-slow", 190),
  losesLock(closes("member-restarted-empty", 1)),
  losesLock(closes("members-restarted-empty", 1), 3),
  {
    id: "majority-cut-off",
    seen(first, [second, third]) {
      expect(first.errors.join()).toMatch(LOST);
      expect(second?.errors.join()).toMatch(LOST);
      expect(third?.errors).toEqual([]);
    },
  },
  {
    ...losesLock({ id: "member-clock-astray" }),
    needsClock: true,
    seen: ({ aheadMs }) => expect(Math.max(...aheadMs)).toBeGreaterThan(4_000),
  },
];
