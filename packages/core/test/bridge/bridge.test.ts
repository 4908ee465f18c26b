import { expect, test, vi } from "vitest";
import { silenceWarning } from "../../../../test/support/spy-on-warnings.ts";
import {
  bridge,
  createLocks,
  LockError,
  manualClock,
  memory,
  noop,
  quorum,
} from "../../src/index.ts";
import { faultError, type LockProvider } from "../../src/provider.ts";
import { sleep } from "../../src/time/waits.ts";
import { faultyProvider, refusedConnection, settled } from "../support/faulty-provider.ts";
import { after } from "../support/two-clients.ts";

function fleet() {
  const clock = manualClock();
  const [from, to] = [memory({ clock }), memory({ clock })];
  const open = () => bridge({ id: "move", from, to });
  const [old, both, next] = [
    createLocks({ provider: from }),
    createLocks({ provider: open() }),
    createLocks({ provider: to }),
  ];
  return { clock, from, to, open, old, both, next };
}

test("G-04 concurrent switches agree, and tokens rise through every step", async () => {
  const { to, open, old, both } = fleet();
  const tokens: bigint[] = [];
  const turn = (locks: typeof both) =>
    locks.using("a", (lease) => tokens.push(lease.fencingToken ?? 0n));
  for (const locks of [old, old, both, old, both]) await turn(locks);
  const [fenceBase, again] = await Promise.all([open().switchTokens(), open().switchTokens()]);
  expect(again).toBe(fenceBase);
  const next = createLocks({ provider: to, fenceBase });
  for (const locks of [both, next, next, createLocks({ provider: open() }), next])
    await turn(locks);
  expect(tokens.filter((token, index) => token <= (tokens[index - 1] ?? 0n))).toEqual([]);
});

test("G-01 the lock on the old backend is renewed during a long wait on the new backend", async () => {
  const { clock, old, both, next } = fleet();
  const holder = await next.acquire("a");
  expect(await both.tryAcquire("a")).toBeUndefined();
  expect((await old.inspect("a")).held).toBe(false);
  const waiting = both.acquire("a");
  await clock.advance(35_000);
  expect(await old.tryAcquire("a")).toBeUndefined();
  await holder.release();
  expect((await waiting).validForMs).toBeGreaterThan(6_000);
});

test("a lease with renew: false starts with its full TTL after a wait on the new backend", async () => {
  const { clock, both, next } = fleet();
  const options = { ttlMs: 30_000, renew: false };
  const { validForMs } = await both.acquire("free", options);
  const holder = await next.acquire("a");
  const waiting = both.acquire("a", options);
  await clock.advance(9_000);
  await holder.release();
  expect((await waiting).validForMs).toBe(validForMs);
});

test("a lease with renew: false needs no renewal if the new backend grants it at once", async () => {
  const { clock, from, old, both } = fleet();
  const renew = vi.spyOn(from, "renew");
  await both.acquire("free", { renew: false });
  const holder = await old.acquire("a");
  const waiting = both.acquire("a", { renew: false });
  await clock.advance(1_000);
  await holder.release();
  await waiting;
  expect(renew).not.toHaveBeenCalled();
});

test("G-01 an acquire is not granted if its lock on the old backend is lost during the wait", async () => {
  const { clock, old, both, next } = fleet();
  const holder = await next.acquire("a");
  const waiting = both.acquire("a", { waitMs: 1_000 }).catch(({ code }) => code);
  await clock.advance(100);
  await old.breakLock("a", { any: true });
  await old.acquire("a");
  await holder.release();
  await clock.advance(1_000);
  expect(await waiting).toBe("WAIT_TIMEOUT");
});

test("G-09 a loss on one backend ends the lease and frees the other backend", async () => {
  const { old, both, next } = fleet();
  const { signal } = await both.acquire("a");
  await next.breakLock("a", { any: true });
  expect([signal.aborted, (await old.inspect("a")).held]).toEqual([true, false]);
});

test("G-06 a fault on the new backend releases the old lock", async () => {
  const to = faultyProvider();
  const from = memory({ clock: to.clock });
  to.faults.acquire = () => Promise.reject(refusedConnection());
  const locks = createLocks({ provider: bridge({ id: "move", from, to }) });
  await expect(locks.tryAcquire("a")).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  expect(await from.inspect?.("a")).toMatchObject({ held: false });
});

/** Three processes on a bridge whose new backend or switch store can fail. */
function failingFleet(failing: "to" | "switchStore") {
  const faulty = faultyProvider();
  const { clock } = faulty;
  const sides = { from: memory({ clock }), to: memory({ clock }), [failing]: faulty };
  const open = () => createLocks({ provider: bridge({ id: "move", ...sides }) });
  return { clock, faulty, from: sides.from, processes: [open(), open(), open()] as const };
}

const refused = () => faultError("faulty", { kind: "passing", reason: "DOWN", text: "refused" });

test.each(["to", "switchStore"] as const)(
  "G-15 while %s is down, each process takes the old lock at most once, and every wait ends",
  async (failing) => {
    const { clock, faulty, from, processes } = failingFleet(failing);
    const fail = () => sleep(clock, 2_000).then(() => Promise.reject(refused()));
    for (const method of ["tryAcquire", "inspect", "ping"] as const)
      Object.assign(faulty, { [method]: fail });
    const attempts = vi.spyOn(from, "tryAcquire");
    const codes: unknown[] = [];
    for (const locks of processes) void locks.acquire("a").catch(({ code }) => codes.push(code));
    await clock.advance(20_000);
    expect(codes).toEqual(processes.map(() => "BACKEND_UNAVAILABLE"));
    expect(attempts).toHaveBeenCalledTimes(processes.length);
  },
);

/** A process that has set the token switch. Its switch store fails after that. */
async function switchedProcess(fenceBase: bigint) {
  const switchStore = faultyProvider();
  const { clock } = switchStore;
  const from = memory({ clock });
  const provider = bridge({ id: "move", from, to: memory({ clock }), switchStore });
  await provider.switchTokens();
  const fail = () => Promise.reject(refused());
  Object.assign(switchStore, { inspect: fail, ping: fail });
  return { clock, from, locks: createLocks({ provider, fenceBase }) };
}

test("a process that has read the token switch does not need the switch store to acquire", async () => {
  const { clock, from, locks } = await switchedProcess(0n);
  await createLocks({ provider: from }).acquire("busy");
  const results: unknown[] = [];
  for (const name of ["busy", "free"]) {
    const result = settled(locks.tryUsing(name, () => undefined).then(({ ran }) => ran));
    await clock.advance(1_000);
    results.push(await result);
  }
  expect(results).toEqual([{ value: false }, { value: true }]);
});

test("G-15 a process that must still check its fenceBase takes the old lock once while the switch store is down", async () => {
  const { clock, from, locks } = await switchedProcess(2n ** 70n);
  const attempts = vi.spyOn(from, "tryAcquire");
  const waiting = settled(locks.acquire("a"));
  await clock.advance(20_000);
  expect((await waiting).error?.code).toBe("BACKEND_UNAVAILABLE");
  expect(attempts).toHaveBeenCalledOnce();
});

test("G-15 a new backend that fails only writes does not keep the old lock held between retries", async () => {
  const { clock, faulty, from, processes } = failingFleet("to");
  const fail = () => sleep(clock, 10).then(() => Promise.reject(refused()));
  Object.assign(faulty.faults, { acquire: fail, release: fail });
  const waiting = settled(processes[0].acquire("a"));
  await clock.advance(8_100);
  expect(await from.inspect?.("a")).toMatchObject({ held: false });
  await clock.advance(10_000);
  expect((await waiting).error?.code).toBe("BACKEND_UNAVAILABLE");
});

test("only a refused call pings the new backend, once, and a rejected ping does not fail it", async () => {
  const { clock, faulty, processes } = failingFleet("to");
  const [holder, waiter] = processes;
  const ping = vi.fn(() => Promise.reject(new LockError("BACKEND_REJECTED", "no permission")));
  Object.assign(faulty, { ping });
  const lease = await holder.acquire("a");
  expect(ping).not.toHaveBeenCalled();
  const waiting = waiter.acquire("a");
  await clock.advance(30_000);
  await lease.release();
  await clock.advance(1_000);
  (await waiting).assertValid();
  expect(ping).toHaveBeenCalledOnce();
});

test("tickets and minimum holds cover both backends, and a pre-bridge ticket is rejected but stays usable", async () => {
  const { old, both, next } = fleet();
  const ticket = (await both.acquire("a", { minHoldMs: 50_000 })).detach();
  await (await both.adopt(ticket)).release();
  for (const side of [old, next]) expect((await side.inspect("a")).remainingMs).toBe(50_000);
  const oldTicket = (await old.acquire("b")).detach();
  await expect(both.adopt(oldTicket)).rejects.toMatchObject({ code: "LEASE_LOST" });
  expect(await (await old.adopt(oldTicket)).release()).toBe("released");
});

test("invalid options name the remedy", () => {
  silenceWarning("HOLDFAST_NOOP");
  const valid = { id: "move", from: memory(), to: memory() };
  expect(() => bridge({ ...valid, to: quorum([memory(), memory(), memory()]) })).toThrow(
    /set switchStore/,
  );
  expect(() => bridge({ ...valid, to: noop() })).toThrow(/to must be a LockProvider/);
  expect(() => bridge({ ...valid, id: "" })).toThrow(/id must name/);
});

test.each(["from", "to"] as const)(
  "a busy bridge does not starve a process that polls the %s backend",
  async (side) => {
    const clock = manualClock();
    const sides = { from: memory({ clock }), to: memory({ clock }), [side]: faultyProvider(clock) };
    const busy = createLocks({ provider: bridge({ id: "move", ...sides }), localHandoffMax: 0 });
    for (let job = 0; job < 400; job += 1) void busy.using("a", () => after(clock, 5));
    await clock.advance(1);
    const polling = createLocks({ provider: sides[side], backoffMsMax: 10 });
    const result = settled(polling.using("a", () => "ran", { waitMs: 1_000 }));
    await clock.advance(1_000);
    expect(await result).toEqual({ value: "ran" });
  },
);

test("G-01 an acquire is not granted if its lock on the new backend is lost while the token switch is read", async () => {
  const { clock, to, next } = fleet();
  const inspect = () => after(clock, 100).then(() => ({ name: "switch", held: false }));
  const switchStore = { ...faultyProvider(clock), inspect };
  const provider = bridge({ id: "move", from: memory({ clock }), to, switchStore });
  const result = settled(createLocks({ provider }).tryAcquire("a"));
  await clock.advance(50);
  await next.breakLock("a", { any: true });
  await next.acquire("a");
  await clock.advance(50);
  // The repeated request finds the new holder.
  expect(await result).toEqual({ value: undefined });
});

test("a bridge counts readers only if both backends do", () => {
  const to = faultyProvider();
  const from = { ...to, capabilities: { ...to.capabilities, countsReaders: false } };
  expect(bridge({ id: "move", from, to }).capabilities.countsReaders).toBe(false);
});

test("an acquire retries if the token switch record exists but has no description yet", async () => {
  const clock = manualClock();
  const switchStore = faultyProvider(clock);
  const options = { id: "move", from: memory({ clock }), to: memory({ clock }), switchStore };
  const fenceBase = await bridge(options).switchTokens();
  vi.spyOn(switchStore, "inspect").mockImplementationOnce(async (name) => ({ name, held: true }));
  const lease = createLocks({ provider: bridge(options) }).acquire("a");
  await clock.advance(1_000);
  expect((await lease).fencingToken).toBeGreaterThan(fenceBase);
});

test.each([
  { own: 0n, isPassed: false },
  { own: 0n, isPassed: true },
  { own: 2n ** 70n, isPassed: true },
])(
  "G-04 a bridge whose own fenceBase is $own rejects the fenceBase meant for the new backend",
  async ({ own, isPassed }) => {
    const { to, open, old } = fleet();
    const tokenOn = (provider: LockProvider, fenceBase: bigint) =>
      createLocks({ provider, fenceBase }).using("a", (lease) => lease.fencingToken ?? 0n);
    const fenceBase = own + (await open().switchTokens(isPassed ? { fenceBase: own } : {}));
    const moved = await tokenOn(to, fenceBase);
    const rejection = {
      code: "CONFIG_INVALID",
      message: expect.stringContaining(`set fenceBase=${own} on the bridge`),
    };
    await expect(tokenOn(open(), fenceBase)).rejects.toMatchObject(rejection);
    await expect(open().switchTokens({ fenceBase })).rejects.toMatchObject(rejection);
    expect((await old.inspect("a")).held).toBe(false);
    const rolledBack = await tokenOn(open(), own);
    expect(rolledBack).toBeGreaterThan(moved);
    expect(await tokenOn(to, fenceBase)).toBeGreaterThan(rolledBack);
  },
);

test("G-04 a second bridge accepts the fenceBase that the first migration returned", async () => {
  const { clock, to, open } = fleet();
  const fenceBase = await open().switchTokens();
  const provider = bridge({ id: "again", from: to, to: memory({ clock }) });
  await provider.switchTokens();
  const lease = await createLocks({ provider, fenceBase }).acquire("a");
  expect(lease.fencingToken).toBeGreaterThan(fenceBase);
});

test("G-04 a bridge can keep a higher fenceBase once the stored base is replaced", async () => {
  const { to, open, next } = fleet();
  const raised = await open().switchTokens({ fenceBase: 0n });
  const locks = createLocks({ provider: open(), fenceBase: raised });
  await expect(locks.acquire("a")).rejects.toThrow('break lock "holdfast-bridge/move/fence-base"');
  await next.breakLock("holdfast-bridge/move/fence-base", { any: true });
  const fenceBase = raised + (await open().switchTokens({ fenceBase: raised }));
  const token = await locks.using("a", (lease) => lease.fencingToken ?? 0n);
  const lease = await createLocks({ provider: to, fenceBase }).acquire("a");
  expect(lease.fencingToken).toBeGreaterThan(token);
});

test("G-04 a switch that was set without the fleet's fenceBase does not advise lowering that base", async () => {
  const { open } = fleet();
  await open().switchTokens({ fenceBase: 0n });
  const locks = createLocks({ provider: open(), fenceBase: 2n ** 70n });
  const error = await locks.acquire("a").catch((reason: unknown) => String(reason));
  expect(error).toContain("the printed base is too low");
  expect(error).not.toContain("set fenceBase=0");
});

test("G-18 a cleanup is confirmed although it finds the new backend's connection dead", async () => {
  const { to, open } = fleet();
  vi.spyOn(to, "release").mockReturnValueOnce("unknown");
  const claim = { name: "a", holderId: "failed-on-the-old-backend", ttlMs: 1_000 };
  expect(await open().release({ ...claim, inDoubt: true })).toBe("absent");
});
