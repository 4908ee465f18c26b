import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { request as httpsRequest } from "node:https";
import type { AddressInfo } from "node:net";
import { createLocks, systemClock } from "@holdfast/core";
import { until } from "@holdfast/test-servers";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { type KubernetesOptions, kubernetes } from "../src/index.ts";
import { leaseNameOf } from "../src/lease-object.ts";
import { LEASES, startCluster } from "./cluster.ts";

const cluster = await startCluster();
const { api } = cluster;
afterAll(() => cluster[Symbol.asyncDispose]());

/** Returns true if it has handled the request. It may instead change `request.url`. */
type Interceptor = (request: IncomingMessage, response: ServerResponse) => boolean;

/** Returns locks whose requests reach the API server through `intercept`. */
async function connectThrough(intercept: Interceptor, options: KubernetesOptions = {}) {
  const proxy = createServer((request, response) => {
    if (intercept(request, response)) return;
    const { method, headers, url: path } = request;
    const target = { ...api.address, ca: api.ca, method, headers, path };
    const forwarded = httpsRequest(target, (upstream) => {
      upstream.pipe(response.writeHead(upstream.statusCode ?? 502, upstream.headers));
    });
    request.pipe(forwarded.on("error", () => response.destroy()));
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const config = JSON.parse(api.kubeconfig({ token: "locker" }));
  const server = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  config.clusters[0].cluster = { server, "insecure-skip-tls-verify": true };
  const kubeconfig = `${cluster.kubeconfig}-proxy`;
  writeFileSync(kubeconfig, JSON.stringify(config));
  const locks = createLocks({
    provider: kubernetes({ namespace: "locks", kubeconfig, ...options }),
  });
  onTestFinished(async () => {
    await locks.close();
    proxy.close();
    proxy.closeAllConnections();
  });
  await locks.ping();
  return locks;
}

function fail(response: ServerResponse, status: number, fields: object = {}): true {
  if (status === 429) response.setHeader("retry-after", "1");
  response
    .writeHead(status)
    .end(JSON.stringify({ apiVersion: "v1", kind: "Status", message: "injected", ...fields }));
  return true;
}

test.each([429, 500, "reset"] as const)(
  "tryUsing and once run their callback once after a write that fails with %s",
  async (failure) => {
    let isFailing = false;
    const locks = await connectThrough((request, response) => {
      if (!isFailing || request.method === "GET") return false;
      isFailing = false;
      return failure === "reset" ? Boolean(request.socket.destroy()) : fail(response, failure);
    });
    const job = vi.fn();
    const calls = [
      () => locks.tryUsing(`try/${failure}`, job),
      () => locks.once(`once/${failure}`, job, { everyMs: 60_000 }),
    ];
    for (const call of calls) {
      isFailing = true;
      const startMs = performance.now();
      expect(await call()).toMatchObject({ ran: true });
      if (failure === 429) expect(performance.now() - startMs).toBeGreaterThan(990);
    }
    expect(job).toHaveBeenCalledTimes(2);
  },
);

test("the sweep reaches the last Lease although cursors expire and listings are throttled", async () => {
  let skippedMs = 0;
  const clock = Object.create(systemClock, {
    monotonicMs: { value: () => systemClock.monotonicMs() + skippedMs },
  });
  let isThrottling = false;
  const onePerPage: Interceptor = (request, response) => {
    const url = new URL(request.url ?? "", "http://127.0.0.1");
    if (!url.searchParams.has("labelSelector")) return false;
    const cursor = url.searchParams.get("continue");
    if (cursor !== null && !cursor.startsWith("fresh:")) {
      isThrottling = !isThrottling;
      if (isThrottling) return fail(response, 429);
      return fail(response, 410, { metadata: { continue: `fresh:${cursor}` } });
    }
    if (cursor !== null) url.searchParams.set("continue", cursor.slice("fresh:".length));
    url.searchParams.set("limit", "1");
    request.url = url.pathname + url.search;
    return false;
  };
  const locks = await connectThrough(onePerPage, { clock, commandTimeoutMs: 10_000 });
  for (const name of ["a", "b", "z"]) await locks.using(name, () => undefined);
  const path = `${LEASES}/${leaseNameOf("z")}`;
  const body = JSON.parse(await api.send({ path }));
  body.metadata.annotations["holdfast/free-at"] = "0";
  await api.send({ method: "PUT", path, body });
  await until("the unused Lease is deleted", async () => {
    skippedMs += 60_000;
    await locks.ping();
    await locks.using("a", () => undefined);
    return await api.send({ path }).then(
      () => false,
      (error) => /404/.test(error.message),
    );
  });
});
