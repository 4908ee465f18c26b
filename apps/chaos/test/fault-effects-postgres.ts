import type { Deployment } from "@holdfast/backends";
import type { PostgresServer } from "@holdfast/test-servers";
import { until } from "@holdfast/test-servers";
import type { Client } from "pg";
import { expect } from "vitest";
import { closes, type FaultEffect, fails, takes } from "./fault-effect.ts";

const LOST = /timeout/i;
const HOUR_MS = 3_600_000;

/** Holds the lock that the probe requests, so that this session is the only holder. It outlasts every fault. */
const LONG_STATEMENT = "SELECT pg_advisory_lock(1, 5), pg_sleep(600)";
const STATEMENT_MS_MAX = 700_000;
const TAKE = "SELECT pg_advisory_lock(2, $1)";
const WAITING = "SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND NOT granted";
const PAIR_COUNT = 20;
const HOLDS = "SELECT 1 FROM pg_stat_activity WHERE query = $1 AND wait_event = 'PgSleep'";

type PostgresEffect = FaultEffect<Deployment<PostgresServer>>;

/** Expects a long-running statement to fail with a matching error. The fault could miss a short statement. */
function endsLongStatement(id: string, pattern: RegExp): PostgresEffect {
  let statement: Promise<unknown> | undefined;
  return {
    id,
    async before(deployment) {
      const [member] = deployment.members;
      if (member === undefined) throw new Error("the deployment has no member");
      const client = await member.server.connect(STATEMENT_MS_MAX);
      statement = client.query(LONG_STATEMENT).finally(() => client.end());
      statement.catch(() => {});
      const holds = async (): Promise<boolean> =>
        (await member.server.query(HOLDS, [LONG_STATEMENT])).length > 0;
      await until("the session holds the lock", holds);
    },
    async after() {
      await expect(statement).rejects.toThrow(pattern);
    },
  };
}

/** Expects that no waiter is granted a lock while the sessions are terminated one by one. */
function endsWaitersFirst(effect: PostgresEffect): PostgresEffect {
  let waits: readonly Promise<unknown>[] = [];
  return {
    ...effect,
    async before(deployment) {
      const [member] = deployment.members;
      if (member === undefined) throw new Error("the deployment has no member");
      const connect = (): Promise<Client> => member.server.connect(STATEMENT_MS_MAX);
      const holders = await Promise.all(Array.from({ length: PAIR_COUNT }, connect));
      const waiters = await Promise.all(Array.from({ length: PAIR_COUNT }, connect));
      await Promise.all(holders.map((holder, index) => holder.query(TAKE, [index])));
      waits = waiters.map((waiter, index) => waiter.query(TAKE, [index]));
      for (const wait of waits) wait.catch(() => {});
      const allWait = async (): Promise<boolean> =>
        (await member.server.query(WAITING)).length === PAIR_COUNT;
      await until("all waiters are blocked", allWait);
    },
    async after() {
      const granted = await Promise.allSettled(waits);
      expect(granted.filter(({ status }) => status === "fulfilled")).toEqual([]);
    },
  };
}

function ahead(id: string, check: (aheadMs: number) => void): PostgresEffect {
  return {
    id,
    needsClock: true,
    seen: ({ aheadMs }) => check(Math.min(...aheadMs.slice(-10))),
    async after(deployment) {
      for (const { clock } of deployment.servers) clock?.reset();
    },
  };
}

export const postgresEffects: readonly PostgresEffect[] = [
  fails("replies-lost", LOST),
  fails("requests-held", LOST),
  fails("replies-held", LOST),
  fails("black-holed", LOST),
  fails("connections-refused", /ECONNREFUSED/),
  takes("latency-jittered", 300),
  fails("link-slow", LOST),
  fails("server-paused", LOST),
  closes("server-killed", 1),
  ahead("server-clock-back", (aheadMs) => expect(aheadMs).toBeLessThan(-500)),
  ahead("server-clock-ahead", (aheadMs) => expect(aheadMs).toBeGreaterThan(HOUR_MS / 2)),
  ahead("server-clock-rate", (aheadMs) => expect(aheadMs).toBeGreaterThan(8)),
  endsWaitersFirst(fails("sessions-terminated", /57P01|terminat|timeout/)),
  endsLongStatement("holder-terminated", /terminat/),
  endsLongStatement("statements-cancelled", /cancel/),
  fails("connections-exhausted", /53300/),
  fails("lock-table-full", /53200|out of shared memory/),
];
