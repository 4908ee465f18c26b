import { expect, test } from "vitest";
import { neededServers, planWarning } from "./needed-servers.ts";

test.each([
  [[], expect.arrayContaining(["redis", "postgres", "etcd"])],
  [["--strategies", "memory,file"], []],
  [["--strategies", "postgres,memory"], ["postgres"]],
  [["--strategies", "postgres-table"], ["postgres"]],
  [["--scenarios", "loss", "--strategies", "postgres,etcd"], ["postgres"]],
  [["--scenarios", "waiters,package"], []],
  [["--gate", "--scenarios", "member-down"], ["redis"]],
  [["--url", "redis://127.0.0.1:1"], []],
  [["--help"], []],
  [["--rounds", "many"], []],
])("the arguments %j need the servers %j", (args, kinds) => {
  expect(neededServers(args)).toEqual(kinds);
});

test.each(["--html r.html", "--rounds 3"])(
  "%s warns of a long plan and names --overview",
  (args) => {
    expect(planWarning(args.split(" "))).toMatch(/at least \d+ min\. .* use --overview/);
  },
);

test.each(["--overview", "--quick", "--publish", "--rounds many"])("%s has no warning", (args) => {
  expect(planWarning(args.split(" "))).toBeUndefined();
});
