import { createLocks } from "@holdfast/core";
import { type ServerAddress, startEtcd, startFaultProxy, until } from "@holdfast/test-servers";
import { Etcd3, type IOptions } from "etcd3";
import { afterAll, describe, type TestContext, test, vi } from "vitest";
import { type EtcdOptions, etcd } from "../src/index.ts";
import { faultOf, request, take } from "./requests.ts";

const server = await startEtcd();
const other = createLocks({ provider: etcd({ hosts: server.url }), ttlMs: 120_000 });
afterAll(async () => {
  await other.close({ timeoutMs: 100 });
  await server.stop();
});

const hostOf = ({ host, port }: ServerAddress): string => `${host}:${port}`;

/** A proxy to the one server stands for a member. */
async function startMember({ onTestFinished }: TestContext, target: ServerAddress = server) {
  const proxy = await startFaultProxy({ target });
  onTestFinished(() => proxy.close());
  return proxy;
}

function open({ onTestFinished }: TestContext, options: EtcdOptions) {
  const locks = createLocks({ provider: etcd(options) });
  onTestFinished(async () => void (await locks.close({ timeoutMs: 100 })));
  return locks;
}

function clientOf({ onTestFinished }: TestContext, options: IOptions): Etcd3 {
  const client = new Etcd3(options);
  onTestFinished(() => client.close());
  return client;
}

describe.concurrent("a silent member or connection", { timeout: 60_000 }, () => {
  test.for(["hosts", "client"])(
    "G-03 with %s, a lease outlasts it although commandTimeoutMs exceeds the TTL",
    async (form, context) => {
      const route = await startMember(context);
      const endpoint = await startMember(context, route);
      const hosts = hostOf(endpoint);
      const source = form === "hosts" ? { hosts } : { client: clientOf(context, { hosts }) };
      const locks = open(context, { ...source, commandTimeoutMs: 30_000 });
      const lease = await locks.acquire(`held by ${form}`, { ttlMs: 8_000 });
      const deadlineMs = performance.now() + lease.validForMs;
      endpoint.redirect(server);
      route.blackHole();
      await until("the first deadline has passed", () => performance.now() > deadlineMs);
      context.expect(await lease.release()).toBe("released");
    },
  );

  test("G-18 a supplied client stops using it, and keeps its call options", async (context) => {
    const members = await Promise.all([0, 1].map(() => startMember(context)));
    const methods: string[] = [];
    const client = clientOf(context, {
      hosts: members.map(hostOf),
      defaultCallOptions: ({ method }) => {
        methods.push(method);
        return {};
      },
    });
    const locks = open(context, { client });
    await locks.using("warm", () => undefined);
    members[0]?.blackHole();
    for (let count = 0; count < 30; count += 1) {
      methods.length = 0;
      context.expect(await locks.tryUsing(`job ${count}`, () => 1)).toMatchObject({ ran: true });
    }
    context.expect(methods).toContain("txn");
    client.close();
    await context.expect(locks.ping()).rejects.toThrow("the client is closed");
  });

  /** Stands for a minified class too, because its name is not `Etcd3`. */
  class Subclass extends Etcd3 {
    constructor(address: ServerAddress) {
      super({ hosts: hostOf(address) });
    }
  }

  test("G-18 a subclass of Etcd3 stops using it", async (context) => {
    const route = await startMember(context);
    const endpoint = await startMember(context, route);
    const client = new Subclass(endpoint);
    context.onTestFinished(() => client.close());
    const locks = open(context, { client });
    await locks.ping();
    endpoint.redirect(server);
    route.blackHole();
    context.expect(await locks.tryUsing("subclass", () => 1)).toMatchObject({ ran: true });
  });

  test("a client whose kv is a wrapper still receives the calls after a failure", async (context) => {
    const member = await startMember(context);
    const client = clientOf(context, { hosts: hostOf(member) });
    const { kv } = client;
    const range = vi.fn(kv.range.bind(kv));
    Object.assign(client, { kv: { range, txn: kv.txn.bind(kv) } });
    await using provider = etcd({ client });
    range.mockRejectedValueOnce(new Error("14 UNAVAILABLE: no connection"));
    await context.expect(provider.ping()).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
    await provider.ping();
    context.expect(range).toHaveBeenCalledTimes(2);
  });

  test("G-15 a waiter reports a silent server long before its TTL", async (context) => {
    const member = await startMember(context);
    const locks = open(context, { hosts: hostOf(member) });
    await other.acquire("awaited");
    const fault = faultOf(locks.acquire("awaited", { ttlMs: 256_000, unavailableMs: 1 }));
    await until("it waits", async () => (await other.inspect("awaited")).waiters === 1);
    member.blackHole();
    context.expect(await fault).toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  });

  test("G-22 an owner's release that timed out before its write still finds the lock gone", async (context) => {
    const route = await startMember(context);
    const endpoint = await startMember(context, route);
    const lock = open(context, { hosts: hostOf(endpoint) }).owned("owned", "owner");
    await lock.acquire({ ttlMs: 120_000 });
    await other.breakLock("owned", { any: true });
    endpoint.redirect(server);
    route.blackHole();
    context.expect(await lock.release()).toBe("absent");
  });

  test("G-02 a release that a supplied client has sent once is not reported as not applied", async (context) => {
    const member = await startMember(context);
    const client = clientOf(context, { hosts: hostOf(member) });
    await using provider = etcd({ client, commandTimeoutMs: 30_000 });
    const asked = request("resent");
    await take(provider, asked);
    member.drop("to-client");
    const releasing = provider.release({ ...asked, inDoubt: false });
    await until("the key is deleted", async () => !(await other.inspect("resent")).held);
    member.refuse();
    member.reset();
    context.expect(await releasing).toBe("unknown");
  });
});
