import { describe, expect, test } from "vitest";
import { checkAll } from "../src/check-all.ts";
import type { CheckOptions } from "../src/check-options.ts";
import { handOffsOf } from "../src/checkers/hand-off.ts";
import { inOrder } from "../src/read-history.ts";
import { vacanciesOf } from "../src/vacancy.ts";
import { history } from "./event-lines.ts";

/** Returns the sorted names of the checkers that report a violation. */
function failedCheckers(lines: string, options: CheckOptions = {}): readonly string[] {
  return [...new Set(checkAll(history(lines), options).map(({ checker }) => checker))].sort();
}

const A_HOLDS = `
  0 a acquire invoke ttl=100
  1 a acquire ok token=1 until=90`;

describe("a holder relies on its lock", () => {
  test("until its validity ends", () => {
    const second = (atMs: number) => `${A_HOLDS}
      2 b acquire invoke ttl=100
      ${atMs} b acquire ok token=2 until=190`;
    expect(failedCheckers(second(90))).toEqual([]);
    expect(failedCheckers(second(89))).toEqual(["exclusion", "linearizability"]);
  });

  test("until it requests the release, regardless of the outcome", () => {
    expect(
      failedCheckers(`${A_HOLDS}
        2 b acquire invoke ttl=100
        10 a release invoke
        11 b acquire ok token=2 until=110
        12 a release unknown`),
    ).toEqual([]);
  });

  test("until it is notified of the loss", () => {
    expect(
      failedCheckers(`${A_HOLDS}
        2 b acquire invoke ttl=100
        10 a renew invoke
        11 a renew fail
        11 a lost ok
        12 b acquire ok token=2 until=110`),
    ).toEqual([]);
  });

  test("until its process dies", () => {
    expect(
      failedCheckers(`${A_HOLDS}
        2 b acquire invoke ttl=100
        10 a crash ok
        12 b acquire ok token=2 until=110`),
    ).toEqual([]);
  });

  test("until the deadline of its last renewal", () => {
    expect(
      failedCheckers(`${A_HOLDS}
        2 b acquire invoke ttl=100
        50 a renew invoke
        51 a renew ok until=140
        139 b acquire ok token=2 until=200`),
    ).toEqual(["exclusion", "linearizability"]);
  });

  test("in the process that adopted it", () => {
    const carried = `
      0 one:a acquire invoke ttl=100
      1 one:a acquire ok token=1 until=90
      10 one:end crash ok
      20 two:a renew invoke
      21 two:a renew ok until=110
      22 b acquire invoke ttl=100`;
    expect(failedCheckers(`${carried}\n 100 b acquire ok token=2 until=200`)).toContain(
      "exclusion",
    );
    expect(failedCheckers(`${carried}\n 115 b acquire ok token=2 until=200`)).toEqual([]);
  });
});

describe("tokens", () => {
  const two = (first: string, second: string) => `
    0 a acquire invoke
    1 a acquire ok token=${first}
    2 a release invoke
    3 a release ok
    ${second}
    9 b acquire ok token=4`;

  test("increase from one holder to a later requester", () => {
    expect(failedCheckers(two("4", "5 b acquire invoke"))).toEqual([
      "fencing-order",
      "linearizability",
    ]);
    expect(failedCheckers(two("5", "5 b acquire invoke"))).toEqual([
      "fencing-order",
      "linearizability",
    ]);
    expect(failedCheckers(two("3", "5 b acquire invoke"))).toEqual([]);
  });

  test("of concurrent acquires must match the order in which the lock was held", () => {
    expect(failedCheckers(two("5", "0.5 b acquire invoke"))).toEqual(["linearizability"]);
  });

  test("are compared as numbers of any size", () => {
    const next = two("100000000000000000000000", "5 b acquire invoke");
    expect(failedCheckers(next.replace("token=4", "token=99999999999999999999999"))).toContain(
      "fencing-order",
    );
  });
});

describe("a fenced resource", () => {
  test("rejects an older token after a newer token", () => {
    const writes = `
      1 a write invoke token=5
      2 a write ok
      3 b write invoke token=4`;
    expect(failedCheckers(`${writes}\n 4 b write ok`)).toEqual(["fenced-resource"]);
    expect(failedCheckers(`${writes}\n 4 b write fail`)).toEqual([]);
  });

  test("may accept concurrent writes in either order", () => {
    expect(
      failedCheckers(`
        1 a write invoke token=5
        3 b write invoke token=4
        4 b write ok
        5 a write ok`),
    ).toEqual([]);
  });

  test.each([
    [0, ["fenced-resource"]],
    [1, []],
    [2, []],
    [3, ["fenced-resource"]],
  ])("with one increment accepted and one unknown, a read of %i is %j", (value, found) => {
    expect(
      failedCheckers(`
        1 a write invoke token=5
        2 a write ok
        3 b write invoke token=6
        4 b write unknown
        5 c write invoke token=4
        6 c write fail
        7 d read invoke
        8 d read ok value=${value}`),
    ).toEqual(found);
  });
});

describe("only the holder", () => {
  const SUCCEEDED = `${A_HOLDS}
    2 b acquire invoke ttl=100
    95 b acquire ok token=2 until=190`;

  test("can renew, not a previous holder", () => {
    const renewal = `${SUCCEEDED}\n 100 a renew invoke\n 101 a renew`;
    expect(failedCheckers(`${renewal} ok until=191`)).toEqual([
      "exclusion",
      "linearizability",
      "ownership",
    ]);
    expect(failedCheckers(`${renewal} fail`)).toEqual([]);
  });

  test("can release, not a previous holder", () => {
    const release = `${SUCCEEDED}\n 100 a release invoke\n 101 a release`;
    expect(failedCheckers(`${release} ok`)).toEqual(["linearizability", "ownership"]);
    expect(failedCheckers(`${release} fail`)).toEqual([]);
  });

  test("can renew, and not after a reported loss", () => {
    expect(
      failedCheckers(`${A_HOLDS}
        90 a lost ok
        91 a renew invoke
        92 a renew ok until=180`),
    ).toEqual(["ownership"]);
  });

  test("can release, and only once", () => {
    expect(
      failedCheckers(`${A_HOLDS}
        2 a release invoke
        3 a release ok
        4 a release invoke
        5 a release ok`),
    ).toEqual(["linearizability", "ownership"]);
  });
});

describe("a free lock", () => {
  const FREED = `${A_HOLDS}
    5 b acquire invoke ttl=100
    10 a release invoke
    11 a release ok`;

  test("is granted within the bound", () => {
    const slow = `${FREED}\n 61 b acquire ok token=2 until=160`;
    expect(failedCheckers(slow, { wakeUpMs: 50 })).toEqual([]);
    expect(failedCheckers(slow, { wakeUpMs: 49 })).toEqual(["lost-wake-up"]);
    expect(failedCheckers(slow, { handOffMs: 50 })).toEqual([]);
    expect(failedCheckers(slow, { handOffMs: 49 })).toEqual(["hand-off"]);
    expect(handOffsOf(history(slow))).toEqual([
      { name: "lock", after: "release", durationNs: 50e6 },
    ]);
  });

  test("may be delayed during a fault and its recovery", () => {
    const disturbed = `${FREED}\n 20 x fault ok\n 60 x heal ok\n 100 b acquire ok token=2`;
    expect(failedCheckers(disturbed, { wakeUpMs: 39 })).toEqual(["lost-wake-up"]);
    expect(failedCheckers(disturbed, { wakeUpMs: 39, settleMs: 1 })).toEqual([]);
  });

  test("may be held by an acquire with an unknown outcome", () => {
    const doubtful = `
      0 a acquire invoke ttl=100
      5 b acquire invoke ttl=100
      10 a acquire unknown
      200 b acquire ok token=2`;
    expect(failedCheckers(doubtful, { wakeUpMs: 50 })).toEqual([]);
    expect(failedCheckers(doubtful, { wakeUpMs: 50, deliveryMs: 100 })).toEqual([]);
    expect(failedCheckers(doubtful, { wakeUpMs: 50, deliveryMs: 10 })).toEqual(["lost-wake-up"]);
  });

  test("of a dead process is granted within the bound after its TTL or session ends", () => {
    const crashed = `${A_HOLDS}
      5 b acquire invoke ttl=100
      20 a crash ok
      150 b acquire ok token=2`;
    expect(failedCheckers(crashed, { crashHandOffMs: 50, deliveryMs: 0 })).toEqual([]);
    expect(failedCheckers(crashed, { crashHandOffMs: 40, deliveryMs: 0 })).toEqual([
      "crash-hand-off",
    ]);
    expect(failedCheckers(crashed, { crashHandOffMs: 129, endsBy: "session" })).toEqual([
      "crash-hand-off",
    ]);
    expect(failedCheckers(crashed, { crashHandOffMs: 130, endsBy: "session" })).toEqual([]);
  });

  test("a dead process's possible request does not count as a hand-off", () => {
    const died = `${A_HOLDS}
      10 a release invoke
      11 a release ok
      50 a crash ok`;
    expect(handOffsOf(history(died), { deliveryMs: 10 })).toEqual([]);
    expect(vacanciesOf(history(died), { deliveryMs: 10 })[1]).toMatchObject({
      startNs: 11e6,
      endNs: 50e6,
      next: undefined,
    });
  });

  test("passes the checks after 50,000 renewals", () => {
    const renewals = Array.from({ length: 50_000 }, (_, index) => {
      const atMs = 2 + index / 25_000;
      return `${atMs} a renew invoke\n ${atMs} a renew ok until=${atMs + 90}`;
    });
    const renewed = `${A_HOLDS}\n${renewals.join("\n")}\n 4 a release invoke\n 5 a release ok`;
    expect(failedCheckers(renewed, { wakeUpMs: 1, availableMs: 1, noticeMs: 1 })).toEqual([]);
  });

  test("is never refused", () => {
    const refused = `${FREED.replace("5 b", "40 b")}\n 41 b acquire`;
    expect(failedCheckers(`${refused} fail`, { availableMs: 28 })).toEqual(["availability"]);
    expect(failedCheckers(`${refused} fail`, { availableMs: 30 })).toEqual([]);
    expect(failedCheckers(`${refused} unknown`, { availableMs: 28 })).toEqual(["availability"]);
    expect(failedCheckers(`${refused} fail detail=aborted`, { availableMs: 28 })).toEqual([]);
    expect(failedCheckers(`${refused} ok token=2`, { availableMs: 28 })).toEqual([]);
  });

  test("may time out only until a new client's first response, and within the recovery time", () => {
    const bounds = { availableMs: 1, settleMs: 100 };
    const first = (end: string) => `0 a acquire invoke ttl=100 wait=99\n ${end}`;
    const timesOut = "acquire unknown detail=BACKEND_UNAVAILABLE";
    expect(failedCheckers(first(`99 a ${timesOut}`), bounds)).toEqual([]);
    for (const end of [
      `100 a ${timesOut}`,
      "99 a acquire fail detail=BACKEND_UNAVAILABLE",
      "99 a acquire unknown detail=WAIT_TIMEOUT",
    ]) {
      expect(failedCheckers(first(end), bounds)).toEqual(["availability"]);
    }
    const second = `${A_HOLDS}
      2 a release invoke
      3 a release ok
      40 a:second acquire invoke ttl=100 wait=10
      50 a:second ${timesOut}`;
    expect(failedCheckers(second, bounds)).toEqual(["availability"]);
  });

  test.each([
    ["at its waitMs", "wait=50", []],
    ["a millisecond before its waitMs, as a timer can", "wait=51", []],
    ["before its waitMs", "wait=60", ["availability"]],
    ["without a waitMs", "", ["availability"]],
  ])("is excused for a new client only by a timeout: failure %s", (_when, wait, expected) => {
    const failed = `0 a acquire invoke ttl=100 ${wait}
      50 a acquire unknown detail=BACKEND_UNAVAILABLE`;
    expect(failedCheckers(failed, { availableMs: 1, settleMs: 100 })).toEqual(expected);
  });
});

describe("a loss", () => {
  const LAPSED = `${A_HOLDS}\n 300 x read invoke\n 301 x read ok`;

  test("is reported within the bound", () => {
    expect(failedCheckers(LAPSED, { noticeMs: 5 })).toEqual(["loss-told"]);
    expect(failedCheckers(`${A_HOLDS}\n 95 a lost ok`, { noticeMs: 5 })).toEqual([]);
    expect(failedCheckers(`${A_HOLDS}\n 96 a lost ok`, { noticeMs: 5 })).toEqual(["loss-told"]);
    expect(failedCheckers(`${A_HOLDS}\n 94 x crash ok`, { noticeMs: 5 })).toEqual([]);
  });

  test("is reported within the bound after the longer of two process pauses", () => {
    const paused = `${A_HOLDS}\n 40 a:other pause ok\n 50 a pause ok\n 100 a resume ok`;
    expect(
      failedCheckers(`${paused}\n 200 a:other resume ok\n 205 a lost ok`, { noticeMs: 5 }),
    ).toEqual([]);
  });

  test("is reported within the bound after a pause", () => {
    const paused = `${A_HOLDS}\n 50 a pause ok\n 200 a resume ok`;
    expect(failedCheckers(`${paused}\n 205 a lost ok`, { noticeMs: 5 })).toEqual([]);
    expect(failedCheckers(`${paused}\n 206 a lost ok`, { noticeMs: 5 })).toEqual(["loss-told"]);
  });

  test("is reported within the bound after a refused renewal", () => {
    const refused = `${A_HOLDS}\n 30 a renew invoke\n 31 a renew fail`;
    expect(failedCheckers(`${refused}\n 36 a lost ok`, { noticeMs: 5 })).toEqual([]);
    expect(failedCheckers(`${refused}\n 37 a lost ok`, { noticeMs: 5 })).toEqual(["loss-told"]);
  });

  test("need not be reported if a late renewal undid it within the bound", () => {
    const renewed = (atMs: number) => `${A_HOLDS}
      80 a renew invoke
      ${atMs} a renew ok until=180
      181 a lost ok`;
    expect(failedCheckers(renewed(94), { noticeMs: 5 })).toEqual([]);
    expect(failedCheckers(renewed(96), { noticeMs: 5 })).toEqual(["loss-told"]);
  });
});

describe("a FIFO queue", () => {
  const LINE = (inLineMs: number) => `
    1 a acquire invoke
    ${inLineMs} a wait ok
    3 b acquire invoke
    4 b acquire ok token=1
    5 b release invoke
    6 b release ok`;

  test("serves the earliest waiter first", () => {
    const served = (inLineMs: number) => `${LINE(inLineMs)}\n 7 a acquire ok token=2`;
    expect(failedCheckers(served(2), { fair: true })).toEqual(["fifo"]);
    expect(failedCheckers(served(2))).toEqual([]);
    expect(failedCheckers(served(3.5), { fair: true })).toEqual([]);
  });

  test("reports a violation if an overtaken waiter later gives up", () => {
    expect(failedCheckers(`${LINE(2)}\n 7 a acquire fail`, { fair: true })).toEqual(["fifo"]);
  });

  test("may lose its order during a fault", () => {
    const disturbed = `${LINE(2)}\n 6 x fault ok\n 6 x heal ok\n 7 a acquire ok token=2`;
    expect(failedCheckers(disturbed, { fair: true })).toEqual([]);
  });
});

describe("at the end", () => {
  test("every call has completed, unless its process died", () => {
    expect(failedCheckers("0 a renew invoke")).toEqual(["termination"]);
    expect(failedCheckers("0 a renew invoke\n 1 a crash ok")).toEqual([]);
    expect(failedCheckers("0 a renew ok")).toEqual(["termination"]);
  });

  test("a leftover key is reported as a leak", () => {
    expect(failedCheckers("0 a leftover ok detail=key")).toEqual(["leaks"]);
    expect(failedCheckers("0 x crash ok", { leftovers: ["a key"] })).toEqual(["leaks"]);
  });
});

describe("a shared lock", () => {
  const reads = (hold: string, atMs: number, token = 1) => `
    ${atMs} ${hold} acquire invoke ttl=100 units=1
    ${atMs + 1} ${hold} acquire ok token=${token} until=${atMs + 90}`;
  const shares = (hold: string, atMs: number, share: string) =>
    reads(hold, atMs).replace("units=1", share);
  const READERS = `${reads("a", 0)}${reads("b", 2)}${reads("c", 4)}`;

  test("G-01 allows concurrent readers, but none beside a writer", () => {
    expect(failedCheckers(READERS)).toEqual([]);
    const writer = (atMs: number) => `${READERS}
      6 d acquire invoke ttl=100
      ${atMs} d acquire ok token=2 until=${atMs + 90}`;
    expect(failedCheckers(writer(94))).toEqual([]);
    expect(failedCheckers(writer(93))).toEqual(["exclusion"]);
    expect(failedCheckers(`${A_HOLDS}${reads("b", 2, 2)}`)).toEqual(["exclusion"]);
  });

  test("G-04 has increasing tokens from a reader to a writer and back", () => {
    const next = (token: number, share: string) => `${reads("a", 0, 5)}${reads("b", 2, 4)}
      95 c acquire invoke ttl=100 ${share}
      96 c acquire ok token=${token} until=190`;
    expect(failedCheckers(next(6, ""))).toEqual([]);
    expect(failedCheckers(next(5, ""))).toEqual(["fencing-order"]);
    expect(failedCheckers(next(4, "units=1"))).toEqual([]);
    const released = `${A_HOLDS}\n 2 a release invoke\n 3 a release ok`;
    expect(failedCheckers(`${released}${reads("b", 4, 1)}`)).toEqual(["fencing-order"]);
    expect(failedCheckers(`${released}${reads("b", 4, 2)}`)).toEqual([]);
  });

  test("G-13 does not exceed the limit of its holders", () => {
    const two = `${shares("a", 0, "units=1 most=3")}${shares("b", 2, "units=2 most=3")}`;
    const third = (share: string) => failedCheckers(`${two}${shares("c", 4, share)}`);
    expect(failedCheckers(two)).toEqual([]);
    expect(third("units=1 most=3")).toEqual(["exclusion"]);
    expect(third("units=1 most=2")).toEqual(["exclusion"]);
    expect(third("units=2 most=5")).toEqual([]);
    expect(third("units=3 most=5")).toEqual(["exclusion"]);
    expect(third("units=1")).toEqual([]);
  });

  test("G-05 can be renewed and released by each holder, but not after a writer", () => {
    const later = `
      50 a renew invoke
      51 a renew ok until=140
      52 a release invoke
      53 a release ok`;
    expect(failedCheckers(`${READERS}${later}`)).toEqual([]);
    const writer = "\n 10 b acquire invoke ttl=100\n 11 b acquire ok token=2 until=12";
    expect(failedCheckers(`${reads("a", 0)}${writer}${later}`)).toEqual(["exclusion", "ownership"]);
  });

  test("reports a store that rejects a reader's token while it holds the lock, but not afterwards", () => {
    const read = (atMs: number) => `${READERS}
      ${atMs} a read invoke token=1
      ${atMs + 1} a read fail`;
    expect(failedCheckers(read(10))).toEqual(["fenced-resource"]);
    expect(failedCheckers(read(90))).toEqual([]);
  });

  test("G-07 does not let overlapping readers starve a writer", () => {
    const readers = Array.from(
      { length: 10 },
      (_, index) => `${reads(`r${index}`, 10 * index)}
        ${10 * index + 15} r${index} release invoke
        ${10 * index + 16} r${index} release ok`,
    );
    const writer = "\n 5 w acquire invoke ttl=100\n 110 w acquire ok token=2";
    const events = inOrder(history(`${readers.join("")}${writer}`));
    const inTurn = (turnMs: number) => checkAll(events, { wakeUpMs: 500, turnMs });
    expect(inTurn(79).map(({ checker }) => checker)).toEqual(["lost-wake-up"]);
    expect(inTurn(80)).toEqual([]);
  });

  test("G-07 counts a writer's turn from the release of its own client's earlier reader", () => {
    const run = (process: string) =>
      inOrder(
        history(`
          0 ${process}:r acquire invoke ttl=100 units=1
          1 ${process}:r acquire ok token=1
          5 p:w acquire invoke ttl=100
          10 a acquire invoke ttl=100 units=1
          11 a acquire ok token=1
          12 a release invoke
          13 a release ok
          60 b acquire invoke ttl=100 units=1
          61 b acquire ok token=1
          62 b release invoke
          63 b release ok
          70 ${process}:r release invoke
          71 ${process}:r release ok
          72 p:w acquire ok token=2`),
      );
    const bounds = { wakeUpMs: 500, turnMs: 40 };
    expect(checkAll(run("p"), bounds)).toEqual([]);
    expect(checkAll(run("other"), bounds).map(({ checker }) => checker)).toEqual(["lost-wake-up"]);
  });

  test("G-07 counts a reader's turn from the grant of its own client's earlier semaphore request", () => {
    const run = (process: string) =>
      inOrder(
        history(`
          0 ${process}:s acquire invoke ttl=100 units=2 most=2
          5 p:r acquire invoke ttl=100 units=1
          10 a acquire invoke ttl=100 units=1 most=2
          11 a acquire ok token=1
          12 a release invoke
          13 a release ok
          30 ${process}:s acquire ok token=2
          31 ${process}:s release invoke
          32 ${process}:s release ok
          60 b acquire invoke ttl=100 units=1
          61 b acquire ok token=3
          62 p:r acquire ok token=4`),
      );
    const bounds = { wakeUpMs: 500, turnMs: 40 };
    expect(checkAll(run("p"), bounds)).toEqual([]);
    expect(checkAll(run("other"), bounds).map(({ checker }) => checker)).toEqual(["lost-wake-up"]);
  });

  test.each([
    ["grant", "ok token=2"],
    ["timeout", "fail detail=WAIT_TIMEOUT"],
  ])("G-07 counts a reader's turn from the %s of its own client's earlier writer", (_how, end) => {
    const release = (hold: string) => `\n 31 ${hold} release invoke\n 32 ${hold} release ok`;
    const run = (process: string) =>
      inOrder(
        history(`
          0 ${process}:w acquire invoke ttl=100
          5 p:r acquire invoke ttl=100 units=1
          10 a acquire invoke ttl=100 units=1
          11 a acquire ok token=1
          12 a release invoke
          13 a release ok
          30 ${process}:w acquire ${end}${end.startsWith("ok") ? release(`${process}:w`) : ""}
          60 b acquire invoke ttl=100 units=1
          61 b acquire ok token=3
          62 p:r acquire ok token=4`),
      );
    const bounds = { wakeUpMs: 500, turnMs: 40 };
    expect(checkAll(run("p"), bounds)).toEqual([]);
    expect(checkAll(run("other"), bounds).map(({ checker }) => checker)).toEqual(["lost-wake-up"]);
  });

  test("G-07 admits a reader if all holders are readers", () => {
    const late = (share: string) => `${reads("a", 0)}
      10 b acquire invoke ttl=100 ${share}
      50 b acquire ok token=2`;
    expect(failedCheckers(late("units=1"), { wakeUpMs: 39 })).toEqual(["lost-wake-up"]);
    expect(failedCheckers(late("units=1"), { wakeUpMs: 40 })).toEqual([]);
    expect(failedCheckers(late("units=1 most=1"), { wakeUpMs: 39 })).toEqual([]);
  });

  test("serves readers in any order, and a writer in its turn", () => {
    const line = (second: string) => `
      1 a acquire invoke units=1
      2 a wait ok
      3 b acquire invoke ${second}
      4 b acquire ok token=1
      5 b release invoke
      6 b release ok
      7 a acquire ok token=2`;
    expect(failedCheckers(line("units=1"), { fair: true })).toEqual([]);
    expect(failedCheckers(line(""), { fair: true })).toEqual(["fifo"]);
  });
});

test("a name that is requested in a set is checked for exclusion, but not for wake-ups", () => {
  const second = (atMs: number, set: string) => `${A_HOLDS}
    5 b acquire invoke ttl=100 ${set}
    ${atMs} b acquire ok token=2 until=${atMs + 90}`;
  expect(failedCheckers(second(500, ""), { wakeUpMs: 10 })).toEqual(["lost-wake-up"]);
  expect(failedCheckers(second(500, "set=2"), { wakeUpMs: 10 })).toEqual([]);
  expect(failedCheckers(second(50, "set=2"), { wakeUpMs: 10 })).toContain("exclusion");
});

test("a released lock stays held until its minimum hold ends", () => {
  const next = (atMs: number) => `
    0 a acquire invoke ttl=100 least=200
    1 a acquire ok token=1 until=90
    5 a release invoke
    6 a release ok
    7 b acquire invoke ttl=100
    ${atMs} b acquire ok token=2 until=${atMs + 90}`;
  expect(failedCheckers(next(193), { wakeUpMs: 10 })).toEqual(["exclusion"]);
  expect(failedCheckers(next(194), { wakeUpMs: 10 })).toEqual([]);
  expect(failedCheckers(next(315), { wakeUpMs: 10 })).toEqual(["lost-wake-up"]);
});
