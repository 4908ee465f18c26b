import { startFaultProxy, startZookeeper, until } from "@holdfast/test-servers";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { Session } from "../src/driver/session.ts";
import { SharedRetries } from "../src/driver/shared-retries.ts";
import { settingsOf } from "../src/zookeeper-options.ts";
import { childrenOf, hostOf, withConnection } from "./clients.ts";

const server = await startZookeeper({ config: { tickTime: 2_000, maxSessionTimeout: -1 } });
afterAll(() => server.stop());

function sessionAt(hosts: string, timeoutMs: number): Session {
  const settings = settingsOf({ hosts });
  const session = new Session(settings, timeoutMs, new SharedRetries(settings));
  onTestFinished(() => session.close());
  return session;
}

test.each([
  [1_000, 4_000],
  [600_000, 40_000],
])(
  "the server limits a timeout of %i ms to between 2 and 20 ticks",
  async (wantedMs, timeoutMs) => {
    const session = sessionAt(hostOf(server), wantedMs);
    await session.connect();
    expect(session.timeoutMs).toBe(timeoutMs);
  },
);

test("a check is committed as a transaction, even if the node is missing", async () => {
  await withConnection(server, async (connection) => {
    const before = await connection.check(["/"]);
    expect(await connection.check(["/missing"])).toBeUndefined();
    const after = await connection.check(["/"]);
    expect(Number(after?.zxid) - Number(before?.zxid)).toBe(2);
  });
});

test("a create that arrives after its session has reconnected is not applied", async () => {
  await using proxy = await startFaultProxy({ target: server });
  const session = sessionAt(hostOf(proxy), 20_000);
  const first = await session.connect();
  proxy.hold("to-server", "/late");
  await expect(first.create("/late", "ephemeralSequential")).rejects.toThrow("no response");
  await session.connect();
  proxy.deliver("to-server");
  await until("the request is delivered", () => proxy.traffic("to-server").waitingBytes === 0);
  expect(await childrenOf(server, "/")).toEqual(["zookeeper"]);
});
