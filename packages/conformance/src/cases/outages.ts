import assert from "node:assert/strict";
import type { ConformanceCase } from "../conformance-case.ts";
import { Gate } from "../gate.ts";
import { harnessFault, needs } from "../needs.ts";
import { fault, type ProbeCall } from "../probe-provider.ts";
import { rejectsWith } from "../rejects-with.ts";
import { connect, pause, settlesWithin } from "../waits.ts";

/** Longer than a provider's request timeout, but shorter than its connection timeout. */
const COLD_START_MS = 2_500;

const isAsking = ({ operation }: ProbeCall): boolean =>
  operation === "tryAcquire" || operation === "enqueue";

/** An unavailable backend is never reported as a held lock. */
export const outageCases: readonly ConformanceCase[] = [
  {
    id: "outage-is-not-busy",
    invariants: ["G-07"],
    title: "an outage is never reported as a held lock, whatever the timeout",
    async run(context) {
      const probe = await context.probe();
      const locks = await context.locks({ provider: probe });
      const name = context.name();
      probe.plan = {
        sending: (call) => {
          if (isAsking(call)) throw fault("not-applied");
        },
      };
      for (const waitMs of [0, 50, 200]) {
        await rejectsWith("BACKEND_UNAVAILABLE", locks.acquire(name, { waitMs }));
        await rejectsWith("BACKEND_UNAVAILABLE", locks.tryAcquire(name));
      }
      const patient = locks.acquire(name, { unavailableMs: 100 });
      await rejectsWith("BACKEND_UNAVAILABLE", settlesWithin(2_000, "the call times out", patient));
      probe.plan = {};
      await connect(probe);
      const lease = await settlesWithin(2_000, "the grant", locks.acquire(name));
      assert.equal(await lease.release(), "released");
    },
  },
  {
    id: "outage-after-refusal",
    invariants: ["G-07"],
    title: "a wait that saw another holder ends with WAIT_TIMEOUT, even if later requests fail",
    async run(context) {
      const [probe, other] = [await context.probe(), await context.locks()];
      const locks = await context.locks({ provider: probe });
      await connect(probe);
      const lease = await other.acquire(context.name());
      const refused = new Gate();
      probe.plan = { replied: () => refused.open() };
      const waiting = rejectsWith("WAIT_TIMEOUT", locks.acquire(lease.name, { waitMs: 1_000 }));
      await settlesWithin(900, "a refusal", refused.passed);
      probe.plan = {
        sending: (call) => {
          if (isAsking(call)) throw fault("not-applied");
        },
      };
      await waiting;
      probe.plan = {};
      await lease.release();
    },
  },
  {
    id: "outage-lost-lease",
    invariants: ["G-02", "G-10"],
    title: "calls on a lost lease do not wait for an unresponsive backend",
    async run(context) {
      const probe = await context.probe();
      const locks = await context.locks({ provider: probe, ttlMs: context.ttl(300) });
      const never = new Gate();
      const lost = new Gate();
      const work = locks.using(context.name(), async (lease) => {
        probe.plan = { sending: (call) => (isAsking(call) ? undefined : never.passed) };
        await new Promise((resolve) => {
          lease.signal.addEventListener("abort", resolve, { once: true });
        });
        lost.open();
        const outcome = await settlesWithin(100, "the release", lease.release());
        assert.equal(outcome, "absent");
      });
      await Promise.race([lost.passed, work]);
      await rejectsWith("LEASE_LOST", settlesWithin(200, "using after the loss", work));
      never.open();
      probe.plan = {};
    },
  },
  {
    id: "outage-cold-start",
    invariants: ["G-07"],
    title: "the first call waits for a backend that is slow to start",
    skip: needs(harnessFault("hang"), harnessFault("resume")),
    async run(context) {
      context.defer(async () => context.harness.faults?.resume?.());
      const locks = await context.locks();
      await context.harness.faults?.hang?.();
      const first = locks.tryAcquire(context.name());
      first.catch(() => undefined);
      await pause(COLD_START_MS);
      await context.harness.faults?.resume?.();
      const lease = await settlesWithin(5_000, "the grant", first);
      assert.ok(lease, "the lock is free");
      assert.equal(await lease.release(), "released");
    },
  },
];
