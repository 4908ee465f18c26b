import { describe, expect, test, vi } from "vitest";
import { createLocks, manualClock, quorum } from "../../src/index.ts";
import { refusedConnection } from "../support/faulty-provider.ts";
import { acquireScene, HELD } from "./acquire-scene.ts";
import { at, attempt, granted, membersWithTurns } from "./members.ts";

describe("a member whose vote fails after the round has ended", () => {
  async function afterFailedVote() {
    const scene = await acquireScene();
    const { clock, server, run, members } = scene;
    server(3).acquire = () =>
      new Promise((_, reject) => void clock.setTimer(100, () => reject(refusedConnection())));
    await granted(run());
    await clock.advance(100);
    return { ...scene, silent: () => members.map(({ isSilent }) => isSilent) };
  }

  test("is silent for 3 seconds", async () => {
    const { clock, silent } = await afterFailedVote();
    await clock.advance(2_999);
    expect(silent()).toEqual([false, false, true]);
    await clock.advance(1);
    expect(silent()).toEqual([false, false, false]);
  });

  test("is silent only until its next vote", async () => {
    const { clock, server, run, silent } = await afterFailedVote();
    expect(silent()).toEqual([false, false, true]);
    server(3).acquire = async () => HELD;
    await run();
    await clock.advance(0);
    expect(silent()).toEqual([false, false, false]);
  });
});

test.each([
  [3, 2, 0],
  [4, 2, 0],
  [5, 2, 2],
])("of %i members with %i unreachable, %i are silent", async (count, crashedCount, silentCount) => {
  const { servers, run, members } = await acquireScene(count);
  for (const server of servers.slice(0, crashedCount)) {
    server.acquire = () => Promise.reject(refusedConnection());
  }
  await run();
  expect(members.filter(({ isSilent }) => isSilent)).toHaveLength(silentCount);
});

// In one of these cases, the crashed member is the name's lead.
test.each([0, 1, 2])(
  "G-07 after a split vote, a waiter does not queue on member %i, which has just crashed",
  async (crashed) => {
    const clock = manualClock();
    const members = membersWithTurns(clock);
    const locks = createLocks({ provider: quorum(members), ttlMs: 30_000 });
    await locks.using("earlier", () => {});
    await clock.advance(0);
    at(members, crashed).behave("down");
    const enqueues = members.map(({ turns }) => vi.spyOn(turns, "enqueue"));
    const { inner } = at(members, (crashed + 1) % 3);
    const competitor = attempt("competitor");
    await granted(inner.tryAcquire(competitor));
    const work = vi.fn();
    const call = locks.using("a", work);
    await clock.advance(0);
    expect(enqueues.flatMap(({ mock }) => mock.calls)).toHaveLength(1);
    await inner.release({ ...competitor, inDoubt: false });
    await clock.advance(25);
    expect(at(enqueues, crashed)).not.toHaveBeenCalled();
    expect(work).toHaveBeenCalledOnce();
    await call;
  },
);
