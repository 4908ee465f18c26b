import { mkdirSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createLocks } from "@holdfast/core";
import { until } from "@holdfast/test-servers";
import { KubeConfig } from "@kubernetes/client-node";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { type KubernetesOptions, kubernetes } from "../src/index.ts";
import { leaseNameOf } from "../src/lease-object.ts";
import { LEASES, startCluster } from "./cluster.ts";

const cluster = await startCluster();
const { api } = cluster;
const folder = path.dirname(cluster.kubeconfig);
afterAll(() => cluster[Symbol.asyncDispose]());

function locksOn(options: KubernetesOptions = {}) {
  const provider = kubernetes({ namespace: "locks", commandTimeoutMs: 10_000, ...options });
  const locks = createLocks({ provider });
  onTestFinished(async () => void (await locks.close()));
  return locks;
}

function writeKubeconfig(name: string, text: string): string {
  writeFileSync(path.join(folder, name), text);
  return path.join(folder, name);
}

const pathOf = (name: string) => `${LEASES}/${leaseNameOf(name)}`;
const leaseOf = async (name: string) => JSON.parse(await api.send({ path: pathOf(name) }));

/** Counts on the server, which adds one update of its own Lease every 10 seconds. */
async function requestsDuring(work: () => Promise<unknown>): Promise<number> {
  const total = async () =>
    [...(await api.leaseRequests()).values()].reduce((sum, count) => sum + count, 0);
  const before = await total();
  await work();
  return (await total()) - before;
}

describe("Lease objects", () => {
  test("holderIdentity shows the holder until the lock is released", async () => {
    const lease = await locksOn().acquire("Orders/42 ✓");
    expect((await leaseOf(lease.name)).spec.holderIdentity).toBe(`${hostname()}:${process.pid}`);
    await lease.release();
    expect((await leaseOf(lease.name)).spec).toEqual({});
  });

  test("list() returns held locks by their names, and ignores other Leases", async () => {
    await api.send({ method: "POST", path: LEASES, body: { metadata: { name: "controller" } } });
    await locksOn().acquire("list/Ä b");
    const names: string[] = [];
    for await (const { name } of locksOn().list({ prefix: "list/" })) names.push(name);
    expect(names).toEqual(["list/Ä b"]);
  });

  test("G-03 a renewal does not restore a deleted Lease", async () => {
    const lease = await locksOn().acquire("deleted");
    await api.send({ method: "DELETE", path: pathOf("deleted") });
    await expect(lease.renew()).rejects.toMatchObject({ code: "LEASE_LOST" });
  });

  test("another program's Lease with the same name is not overwritten", async () => {
    const body = { metadata: { name: leaseNameOf("foreign") }, spec: { holderIdentity: "other" } };
    await api.send({ method: "POST", path: LEASES, body });
    await expect(locksOn().acquire("foreign")).rejects.toMatchObject({ code: "BACKEND_REJECTED" });
    expect((await leaseOf("foreign")).spec).toEqual(body.spec);
  });

  test("G-01 a Lease that is acquired after a client has connected is not overwritten", async () => {
    const [first, second] = [locksOn(), locksOn()];
    await first.using("changed", () => undefined);
    await second.ping();
    await first.acquire("changed");
    expect(await second.tryAcquire("changed")).toBeUndefined();
  });

  test("G-15 an edited Lease is rejected, and the lock works again once it is deleted", async () => {
    const locks = locksOn();
    await locksOn().acquire("edited");
    const body = await leaseOf("edited");
    body.metadata.annotations["holdfast/body"] = "edited";
    await api.send({ method: "PUT", path: pathOf("edited"), body });
    await expect(locks.tryAcquire("edited")).rejects.toMatchObject({
      code: "BACKEND_REJECTED",
      cause: { code: "MALFORMED_ROW" },
    });
    await api.send({ method: "DELETE", path: pathOf("edited") });
    expect(await locks.using("edited", () => "ran")).toBe("ran");
  });

  test("an unused Lease is deleted after retentionMs", async () => {
    const locks = locksOn({ retentionMs: 1_000 });
    await locks.using("unused", () => undefined, { ttlMs: 2_000 });
    await until("the Lease is deleted", async () => {
      await locks.using("busy", () => sleep(100));
      return await leaseOf("unused").then(
        () => false,
        (error) => /404/.test(error.message),
      );
    });
  });
});

describe("credentials", () => {
  test("a pod's service account is used", async () => {
    const account = path.join(folder, "var/run/secrets/kubernetes.io/serviceaccount");
    mkdirSync(account, { recursive: true });
    writeFileSync(path.join(account, "ca.crt"), api.ca);
    writeFileSync(path.join(account, "token"), "locker");
    vi.stubEnv("KUBERNETES_SERVICE_HOST", api.host);
    vi.stubEnv("KUBERNETES_SERVICE_PORT", String(api.port));
    const client = new KubeConfig();
    client.loadFromCluster(folder);
    expect(await locksOn({ client }).using("pod", () => "ran")).toBe("ran");
  });

  test("G-15 a rotated token is read as soon as the old one is rejected", async () => {
    const send = async (resource: string, body: object) =>
      JSON.parse(
        await api.send({ method: "POST", path: `/api/v1/namespaces/locks/${resource}`, body }),
      );
    const tokenFile = path.join(folder, "token");
    async function issueToken(): Promise<void> {
      await send("serviceaccounts", { metadata: { name: "app" } });
      writeFileSync(
        tokenFile,
        (await send("serviceaccounts/app/token", { spec: {} })).status.token,
      );
    }
    await issueToken();
    await api.bindRole("locks", "holdfast-locks", "system:serviceaccount:locks:app");
    // The driver represents a pod's account as this kind of user.
    const user = { "auth-provider": { name: "tokenFile", config: { tokenFile } } };
    const locks = locksOn({ kubeconfig: writeKubeconfig("rotating", api.kubeconfig(user)) });
    await locks.ping();

    await api.send({ method: "DELETE", path: "/api/v1/namespaces/locks/serviceaccounts/app" });
    await issueToken();

    await until("the server has rejected the old token", async () => {
      await locks.using("rotation", () => sleep(500));
      return /authentication_attempts\{result="error"\}/.test(await api.send({ path: "/metrics" }));
    });
    expect(await locks.using("rotation", () => "ran")).toBe("ran");
  });

  test.each([
    ["s3cret", "authentication failed"],
    ["stranger", "bind the Role that holdfast schema prints"],
  ])("the token %s is rejected with advice", async (token, advice) => {
    const locks = locksOn({ kubeconfig: writeKubeconfig(token, api.kubeconfig({ token })) });
    const error = await locks.acquire("a").catch((reason) => reason);
    expect(error).toMatchObject({
      code: "BACKEND_REJECTED",
      message: expect.stringContaining(advice),
    });
    expect(error.message).not.toContain("s3cret");
  });

  test("a user without credentials is not advised to bind the Role", async () => {
    const locks = locksOn({ kubeconfig: writeKubeconfig("anonymous", api.kubeconfig({})) });
    await expect(locks.acquire("a")).rejects.toThrow("the request had no credentials");
  });

  test("an account whose quota is full is not advised to bind the Role", async () => {
    const metadata = { name: "full" };
    const quotas = "/api/v1/namespaces/full/resourcequotas";
    const hard = { "count/leases.coordination.k8s.io": "0" };
    const quota = { metadata, spec: { hard }, status: { hard, used: hard } };
    await api.send({ method: "POST", path: "/api/v1/namespaces", body: { metadata } });
    await api.send({ method: "POST", path: quotas, body: quota });
    // No controller runs here to compute the status.
    await api.send({ method: "PUT", path: `${quotas}/full/status`, body: quota });
    const kubeconfig = writeKubeconfig("admin", api.kubeconfig({ token: "admin" }));
    const locks = locksOn({ kubeconfig, namespace: "full" });
    await expect
      .poll(() => locks.acquire(crypto.randomUUID()).catch(String), { timeout: 20_000 })
      .toMatch(/check the namespace's quotas and admission policies .*exceeded quota/);
  });

  test("an invalid kubeconfig is not quoted, and an unknown context is reported", async () => {
    const kubeconfig = writeKubeconfig("invalid", "token: s3cret\n  users: [");
    const error = await locksOn({ kubeconfig })
      .acquire("a")
      .catch((reason) => reason);
    expect(error.code).toBe("CONFIG_INVALID");
    expect(error.message).not.toContain("s3cret");
    await expect(locksOn({ context: "other" }).acquire("a")).rejects.toThrow("no such context");
  });
});

describe("doctor()", () => {
  test("reports nothing for an account with the printed Role", async () => {
    expect(await locksOn().doctor()).toEqual([]);
  });

  test("reports missing permissions", async () => {
    expect(JSON.stringify(await locksOn({ namespace: "default" }).doctor())).toContain(
      "get, list, create, update, delete",
    );
  });

  test("reports a missing namespace, in which acquiring is rejected", async () => {
    const kubeconfig = writeKubeconfig("admin", api.kubeconfig({ token: "admin" }));
    const locks = locksOn({ kubeconfig, namespace: "missing" });
    expect(await locks.doctor()).toMatchObject([{ remedy: "create the namespace" }]);
    await expect(locks.acquire("a")).rejects.toThrow('namespaces "missing" not found');
  });
});

describe("requests", () => {
  test("an uncontended cycle takes 2", async ({ annotate }) => {
    const locks = locksOn();
    const cycle = () => locks.using("cycle", () => undefined);
    await cycle();
    const count = await requestsDuring(async () => {
      for (let index = 0; index < 50; index += 1) await cycle();
    });
    await annotate(`${count / 50} per cycle`);
    expect(count / 50).toBeLessThanOrEqual(2.4);
  });

  test("a new client takes 3, for a new name and for an existing Lease", async () => {
    const countCycle = (name: string) =>
      requestsDuring(() => locksOn().using(name, () => undefined));
    const counts: [number, number][] = [];
    for (const name of ["cold/1", "cold/2"]) {
      counts.push([await countCycle(name), await countCycle(name)]);
    }
    // The server may renew its own Lease during one of the rounds.
    expect(counts).toContainEqual([3, 3]);
  });

  test("a long wait takes at most 2 a second", async ({ annotate }) => {
    await locksOn().acquire("awaited", { ttlMs: 600_000 });
    locksOn()
      .acquire("awaited", { waitMs: 600_000 })
      .catch(() => undefined);
    // The interval between polls grows during the first seconds.
    await sleep(10_000);
    const rate = (await requestsDuring(() => sleep(15_000))) / 15;
    await annotate(`${rate} a second`);
    expect(rate).toBeLessThanOrEqual(2);
  });
});
