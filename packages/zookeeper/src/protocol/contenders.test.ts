import { expect, test } from "vitest";
import { holderCount, obstacleOf, queueOf } from "./contenders.ts";

/** Builds a queue from `W` (writer), `R` (reader) and semaphore requests such as `1of3`. */
function queueFrom(text: string) {
  const kinds = text.replaceAll("R", "1ofInfinity").split(" ");
  return queueOf(kinds.map((kind, at) => `_c_id-${kind}-lock-000000000${at}`));
}

test("orders the nodes of all libraries by sequence, and ignores other nodes and overflowed counters", () => {
  const contenders = ["f__lock__0000000002", "_c_b-lock-0000000010", "_c_a-lock-2147483646"];
  const others = ["leases", "0000000001", "_c_c-lock-2147483647", "_c_d-lock--2147483648"];
  expect(queueOf([...others, ...contenders.toReversed()]).map(({ node }) => node)).toEqual(
    contenders,
  );
});

test.each([
  ["W W", 1],
  ["W R", 1],
  ["R R W R", 2],
  ["1of2 1of2 1of2", 2],
  ["2of3 2of3 1of3", 1],
  ["R R 1of2 R", 2],
  ["1of2 1of2 1of3", 3],
])("G-01 the queue %s has %i holders", (text, count) => {
  expect(holderCount(queueFrom(text))).toBe(count);
});

test.each([
  ["W W W", "deleted", 1],
  ["R R W", "deleted", 1],
  ["R W R R R", "deleted", 1],
  ["W 1of2", "deleted", 0],
  ["W R 1of2", "granted", 1],
  ["1of2 1of2 1of2", "queue-changed", -1],
  ["1of2 1of2 1of2 1of2", "granted", 2],
  ["1of2 1of2 1of2 R R", "granted", 2],
])("the last of %s waits for the event %s", (text, until, at) => {
  const queue = queueFrom(text);
  expect(obstacleOf(queue, queue.length - 1)).toEqual({ until, node: queue[at]?.node });
});
