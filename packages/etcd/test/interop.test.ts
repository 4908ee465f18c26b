import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { type EtcdServer, startEtcd, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { etcd } from "../src/index.ts";
import { hasProgram } from "./has-program.ts";
import { openOn, releaseLock, request, take } from "./requests.ts";

const isThere = hasProgram("etcdctl");
const why = isThere ? "" : " (skipped: no etcdctl, which is in Debian's etcd-client)";

describe.runIf(isThere)(`etcdctl lock on the same name${why}`, () => {
  let server: EtcdServer;
  beforeAll(async () => {
    server = await startEtcd();
  });
  afterAll(() => server.stop());

  /** Starts `etcdctl lock`, which prints its key once it has the lock and holds it until interrupted. */
  function etcdctl(name: string): ChildProcess {
    const words = ["--endpoints", server.url, "lock", name];
    const env = { ...process.env, ETCDCTL_API: "3" };
    return spawn("etcdctl", words, { env, stdio: ["ignore", "pipe", "inherit"] });
  }

  test.for([
    ["/jobs/", "a/100%"],
    ["", "deploy"],
  ] as const)("lockPrefix shares the path %s%s", async ([lockPrefix, name]) => {
    await using provider = etcd({ hosts: server.url, lockPrefix });
    const held = request(name, { ttlMs: 64_000 });
    await take(provider, held);
    const other = etcdctl(lockPrefix + name);
    const hasAcquired = new Promise((resolve) => other.stdout?.once("data", resolve));
    await until("etcdctl waits", async () => (await provider.inspect(name)).waiters === 1);
    await releaseLock(provider, held);
    await hasAcquired;
    expect(await provider.tryAcquire(request(name))).toEqual({ granted: false, why: "held" });
    other.kill("SIGINT");
    await once(other, "exit");
    await take(provider, request(name));
  });

  test("waits while Holdfast holds the lock, and blocks Holdfast while it holds the lock", async () => {
    await using provider = openOn(server);
    const held = request("jobs/1", { ttlMs: 64_000 });
    await take(provider, held);
    const other = etcdctl("holdfast/jobs%2F1");
    let said = "";
    other.stdout?.on("data", (text) => {
      said += String(text);
    });
    await until("it waits", async () => (await provider.inspect("jobs/1")).waiters === 1);
    expect(said).toBe("");
    expect(await releaseLock(provider, held)).toBe("released");
    await until("it holds", () => said.includes("holdfast/jobs%2F1/"));
    expect(await provider.tryAcquire(request("jobs/1"))).toEqual({ granted: false, why: "held" });
    const state = await provider.inspect("jobs/1");
    expect(state).toMatchObject({ held: true, waiters: 0 });
    expect(state.description).toBeUndefined();
    const asked = { ...request("jobs/1"), signal: new AbortController().signal };
    const waiting = provider.enqueue(asked);
    await until("we wait", async () => (await provider.inspect("jobs/1")).waiters === 1);
    other.kill("SIGINT");
    await once(other, "exit");
    const { fencingToken = 0n } = await waiting;
    expect(fencingToken > (state.fencingToken ?? 0n)).toBe(true);
    expect(await releaseLock(provider, asked)).toBe("released");
  });
});
