import { expect, test } from "vitest";
import { neededServers } from "./needed-servers.ts";

test.each([
  "--url redis://127.0.0.1:1",
  "--url=memory:",
  "--config c.json --backend a",
  "--prot 1",
])("%s installs no server", (args) => {
  expect(neededServers(args.split(" "))).toEqual([]);
});

test("without the user's backends, the default servers are installed, but not the pooler of the tests", () => {
  const names = neededServers(["--port", "8080"]);
  expect(names).toEqual(expect.arrayContaining(["redis", "postgres", "etcd"]));
  expect(names).not.toContain("pgbouncer");
});
