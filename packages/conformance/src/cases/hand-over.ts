import assert from "node:assert/strict";
import type { Ticket } from "@holdfast/core";
import { assertRising } from "../assert-rising.ts";
import type { ConformanceCase } from "../conformance-case.ts";
import { expiryMs } from "../expiry.ts";
import { capability, expiry, needs } from "../needs.ts";
import { rejectsWith } from "../rejects-with.ts";
import { connect, pause } from "../waits.ts";

const transferable = capability("transferable", true);

/** Transferring a lease with `detach` and `adopt` preserves exclusion and token order. */
export const handOverCases: readonly ConformanceCase[] = [
  {
    id: "hand-over-adopted",
    invariants: ["G-01", "G-03", "G-04"],
    title: "another client can adopt a detached lease and keep it",
    skip: needs(transferable),
    async run(context) {
      const [locks, adopter, other] = [
        await context.locks(),
        await context.locks(),
        await context.open(),
      ];
      await connect(locks, adopter, other);
      const lease = await locks.acquire(context.name(), { ttlMs: context.ttl(400) });
      const ticket = JSON.parse(JSON.stringify(lease.detach())) as Ticket;
      assert.throws(() => lease.assertValid(), "the detached lease must be invalid");
      assert.equal(lease.signal.aborted, false, "detach must not abort the signal");
      assert.equal(await lease.release(), "absent");
      await context.refusal(other, context.request(lease.name));
      const adopted = await adopter.adopt(ticket);
      assert.equal(adopted.name, lease.name);
      if (lease.fencingToken !== undefined) {
        assertRising([lease.fencingToken, adopted.fencingToken ?? 0n]);
      }
      await pause(2 * adopted.ttlMs);
      adopted.assertValid();
      await context.refusal(other, context.request(lease.name));
      assert.equal(await adopted.release(), "released");
      await context.becomesFree(other, lease.name, 500);
    },
  },
  {
    id: "hand-over-too-late",
    invariants: ["G-03", "G-05"],
    title: "adopting an expired ticket rejects with LEASE_LOST and creates no lock",
    skip: needs(transferable, expiry),
    async run(context) {
      const [locks, adopter, other] = [
        await context.locks(),
        await context.locks(),
        await context.open(),
      ];
      const lease = await locks.acquire(context.name(), { ttlMs: context.ttl(150) });
      const ticket = lease.detach();
      await context.becomesFree(other, lease.name, expiryMs(context, lease.ttlMs) + 1_000);
      await rejectsWith("LEASE_LOST", adopter.adopt(ticket));
      await context.becomesFree(other, lease.name, 500);
    },
  },
  {
    id: "hand-over-after-loss",
    invariants: ["G-02", "G-03"],
    title: "a lease that has ended cannot be detached",
    skip: needs(transferable),
    async run(context) {
      const locks = await context.locks();
      const lease = await locks.acquire(context.name());
      await lease.release();
      assert.throws(() => lease.detach(), { code: "LEASE_LOST" });
    },
  },
  {
    id: "hand-over-bad-ticket",
    invariants: ["G-12"],
    title: "adopt rejects a malformed ticket",
    skip: needs(transferable),
    async run(context) {
      const probe = await context.probe();
      const locks = await context.locks({ provider: probe });
      for (const bad of [undefined, null, "ticket", {}, { version: 2 }, { version: 1, name: "" }]) {
        const adopting = Promise.resolve().then(() => locks.adopt(bad as unknown as Ticket));
        await assert.rejects(
          adopting,
          (error) => error instanceof TypeError || error instanceof RangeError,
        );
      }
      assert.equal(probe.calls.length, 0);
    },
  },
  {
    id: "hand-over-unsupported",
    invariants: ["G-12"],
    title: "if grants are not transferable, detach throws UNSUPPORTED and the lease stays valid",
    skip: ({ capabilities }) =>
      capabilities.transferable ? "declares transferable: true" : undefined,
    async run(context) {
      const locks = await context.locks();
      const lease = await locks.acquire(context.name());
      assert.throws(() => lease.detach(), { code: "UNSUPPORTED" });
      lease.assertValid();
      assert.equal(await lease.release(), "released");
    },
  },
];
