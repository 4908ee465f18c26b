import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { createLocks, type LockManager, systemClock } from "@holdfast/core";
import { type Certificate, createCertificate, until } from "@holdfast/test-servers";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { spyOnWarnings } from "../../../test/support/spy-on-warnings.ts";
import { type KubernetesOptions, kubernetes } from "../src/index.ts";
import { loadDriver } from "../src/kube-config.ts";

const RECOVERY_MS_MAX = 15_000;
/** A credential plugin that records each run. Its token has no expiry, so the driver does not cache it. */
const PLUGIN = `require("fs").appendFileSync(process.argv[1], "x"); console.log('{"status":{"token":"t"}}')`;

const [first, second] = await Promise.all([createCertificate(), createCertificate(), loadDriver()]);
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "holdfast-kubeconfig-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Starts a stand-in for an API server that has no Leases. `failure` replaces its responses. */
async function startApi({ certificatePem, keyPem }: Certificate) {
  const server = createServer({ cert: certificatePem, key: keyPem }, (request, response) => {
    api.requestCount += 1;
    api.authorization = request.headers.authorization;
    api.onRequest(request, response);
    if (response.writableEnded) return;
    if (api.failure === "silence") return;
    if (api.failure === "reset") return void request.socket.destroy();
    response.statusCode = api.failure ?? (request.url?.includes("/leases?") ? 200 : 404);
    response.end('{ "apiVersion": "v1" }');
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const api = {
    failure: undefined as "silence" | "reset" | number | undefined,
    requestCount: 0,
    authorization: undefined as string | undefined,
    /** May end the response itself. */
    onRequest: (_request: IncomingMessage, _response: ServerResponse): unknown => undefined,
    cluster: {
      server: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
      "certificate-authority-data": btoa(certificatePem),
    },
    replaceCertificate(next: Certificate): void {
      server.setSecureContext({ cert: next.certificatePem, key: next.keyPem });
      server.closeAllConnections();
    },
  };
  onTestFinished(() => {
    server.close();
    server.closeAllConnections();
  });
  return api;
}

function writeFile(name: string, text: string): string {
  writeFileSync(path.join(folder, name), text);
  return path.join(folder, name);
}

/** Writes one context for each cluster. The first is the current context. */
function writeKubeconfig(clusters: Record<string, object>, user: object = { token: "t" }): void {
  const names = Object.keys(clusters);
  const config = {
    apiVersion: "v1",
    kind: "Config",
    "current-context": names[0],
    clusters: names.map((name) => ({ name, cluster: clusters[name] })),
    contexts: names.map((name) => ({ name, context: { cluster: name, user: "app" } })),
    users: [{ name: "app", user }],
  };
  writeFile("config", JSON.stringify(config));
}

function open(options: KubernetesOptions = {}): LockManager {
  const kubeconfig = path.join(folder, "config");
  const locks = createLocks({
    provider: kubernetes({ namespace: "locks", kubeconfig, ...options }),
  });
  onTestFinished(async () => void (await locks.close()));
  return locks;
}

async function connect(options: KubernetesOptions = {}): Promise<LockManager> {
  const locks = open(options);
  await locks.inspect("a");
  return locks;
}

function recovers(locks: LockManager): Promise<void> {
  const works = () => locks.inspect("a").then(Boolean, () => false);
  return until("a request succeeds", works, RECOVERY_MS_MAX);
}

/** Connects, and returns a function that expects five requests to fail, two seconds apart on the provider's clock. */
async function connectForOutage(): Promise<{
  locks: LockManager;
  fail(code: string): Promise<void>;
}> {
  let skippedMs = 0;
  const clock = Object.create(systemClock, {
    monotonicMs: { value: () => systemClock.monotonicMs() + skippedMs },
  });
  const locks = await connect({ clock, commandTimeoutMs: 10_000 });
  async function fail(code: string): Promise<void> {
    for (let count = 0; count < 5; count += 1) {
      skippedMs += 2_000;
      await expect(locks.inspect("a")).rejects.toMatchObject({ code });
    }
  }
  return { locks, fail };
}

test.each(["reset", "silence", 503] as const)(
  "G-15 the kubeconfig's new server is used after the old one fails with: %s",
  async (failure) => {
    const [old, moved] = [await startApi(first), await startApi(second)];
    writeKubeconfig({ shop: old.cluster });
    const locks = await connect({ commandTimeoutMs: 500, connectTimeoutMs: 2_000 });
    old.failure = failure;
    await expect(locks.inspect("a")).rejects.toThrow();
    writeKubeconfig({ shop: moved.cluster });
    await recovers(locks);
  },
);

test.each(["inline", "in a file"])("G-15 a new certificate authority %s is used", async (place) => {
  const api = await startApi(first);
  function trust({ certificatePem }: Certificate): void {
    const authority =
      place === "inline"
        ? { "certificate-authority-data": btoa(certificatePem) }
        : { "certificate-authority": writeFile("ca.crt", certificatePem) };
    writeKubeconfig({ shop: { server: api.cluster.server, ...authority } });
  }
  trust(first);
  const locks = await connect();
  api.replaceCertificate(second);
  trust(second);
  await recovers(locks);
});

test("G-14 an outage does not run the credential plugin again", async () => {
  const api = await startApi(first);
  const runs = writeFile("runs", "");
  const exec = { command: process.execPath, args: ["-e", PLUGIN, runs] };
  writeKubeconfig({ shop: api.cluster }, { exec });
  const { fail } = await connectForOutage();
  api.failure = "reset";
  await fail("BACKEND_UNAVAILABLE");
  expect(readFileSync(runs, "utf8")).toBe("x");
});

test("an unreadable kubeconfig does not prolong an outage", async () => {
  const api = await startApi(first);
  writeKubeconfig({ shop: api.cluster });
  const { locks, fail } = await connectForOutage();
  writeFile("config", "clusters: [");
  api.failure = "reset";
  await fail("BACKEND_UNAVAILABLE");
  api.failure = undefined;
  await locks.inspect("a");
});

test.each([
  [401, "BACKEND_UNAVAILABLE"],
  ["reset", "BACKEND_UNAVAILABLE"],
] as const)("G-01 a new current context is ignored after: %s", async (failure, code) => {
  const [shop, other] = [await startApi(first), await startApi(second)];
  writeKubeconfig({ shop: shop.cluster, other: other.cluster });
  const { locks, fail } = await connectForOutage();
  writeKubeconfig({ other: other.cluster, shop: shop.cluster });
  shop.failure = failure;
  await fail(code);
  shop.failure = undefined;
  await locks.inspect("a");
  expect(other.requestCount).toBe(0);
});

test("a context that was removed is reported, and not replaced by the current one", async () => {
  const [shop, other] = [await startApi(first), await startApi(second)];
  writeKubeconfig({ shop: shop.cluster });
  const locks = await connect();
  writeKubeconfig({ other: other.cluster });
  shop.failure = 401;
  await expect(locks.inspect("a")).rejects.toThrow('no longer has the context "shop"');
  expect(other.requestCount).toBe(0);
});

test("status 401 ends an election only if the credentials have never worked", async () => {
  const api = await startApi(first);
  writeKubeconfig({ shop: api.cluster });
  const running = await connect();
  api.failure = 401;
  await expect(open().lead("a", () => undefined)).rejects.toMatchObject({
    code: "BACKEND_REJECTED",
  });
  const controller = new AbortController();
  const election = running.lead("a", () => undefined, { signal: controller.signal });
  const countBefore = api.requestCount;
  await Promise.race([election, until("it retries", () => api.requestCount > countBefore + 4)]);
  controller.abort();
  await election.catch(() => undefined);
  api.failure = undefined;
  await running.inspect("a");
});

test.each([401, "reset"] as const)(
  "connections that all fail with %s cost at most one request",
  async (failure) => {
    const api = await startApi(first);
    writeKubeconfig({ shop: api.cluster });
    const locks = await connect();
    const stale = new Set<object>();
    api.onRequest = ({ socket }) => stale.add(socket);
    await Promise.all(["a", "b", "c", "d"].map((name) => locks.inspect(name)));
    expect(stale.size).toBeGreaterThan(2);
    api.onRequest = ({ socket }) => {
      api.failure = stale.has(socket) ? failure : undefined;
    };
    await locks.inspect("a").catch(() => undefined);
    await locks.inspect("a");
  },
);

test("an error has the delay of Retry-After", async () => {
  const api = await startApi(first);
  writeKubeconfig({ shop: api.cluster });
  const locks = await connect();
  api.onRequest = (_, response) => response.writeHead(429, { "retry-after": "8" }).end();
  await expect(locks.tryAcquire("a")).rejects.toMatchObject({
    code: "BACKEND_UNAVAILABLE",
    cause: { retryAfterMs: 8_000 },
  });
});

test("G-15 a tokenFile is used, and is read again when its token is rejected", async () => {
  const api = await startApi(first);
  writeFile("token", "old\n");
  writeKubeconfig({ shop: api.cluster }, { tokenFile: "token" });
  const locks = await connect();
  expect(api.authorization).toBe("Bearer old");
  writeFile("token", "new\n");
  api.onRequest = () => {
    api.failure = api.authorization === "Bearer new" ? undefined : 401;
  };
  await locks.inspect("a");
});

test("G-15 a tokenFile that is empty after its token has worked counts as an outage", async () => {
  const api = await startApi(first);
  writeFile("token", "old");
  writeKubeconfig({ shop: api.cluster }, { tokenFile: "token" });
  const locks = await connect();
  writeFile("token", "");
  api.failure = 401;
  await expect(locks.inspect("a")).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  writeFile("token", "new");
  api.failure = undefined;
  await recovers(locks);
  expect(api.authorization).toBe("Bearer new");
});

test.each([
  { exec: { command: "./missing-plugin" } },
  { tokenFile: "missing-token" },
  { "client-certificate": "missing-certificate" },
])("an election fails at once with the user %j", async (user) => {
  writeKubeconfig({ shop: (await startApi(first)).cluster }, user);
  await expect(open().lead("a", () => undefined)).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining("missing-"),
  });
});

test("a plugin that fails counts as an outage", async () => {
  const exec = { command: process.execPath, args: ["-e", "process.exit(1)"] };
  writeKubeconfig({ shop: (await startApi(first)).cluster }, { exec });
  await expect(connect()).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
});

test("API servers whose clocks differ by more than skewMs cause one warning", async () => {
  const emitWarning = spyOnWarnings();
  const api = await startApi(first);
  writeKubeconfig({ shop: api.cluster });
  let behindMs = 0;
  api.onRequest = (_, response) =>
    response.setHeader("date", new Date(Date.now() - behindMs).toUTCString());
  const locks = await connect();
  for (behindMs of [1_000, 0, 1_000]) await locks.inspect("a");
  expect(emitWarning).not.toHaveBeenCalled();
  for (behindMs of [0, 10_000, 0, 10_000]) await locks.inspect("a");
  expect(emitWarning.mock.calls).toMatchObject([
    [expect.any(String), { code: "HOLDFAST_CLOCK_SKEW" }],
  ]);
});

test.each([
  [429, "the API server is limiting requests (Too Many Requests)"],
  [503, "the request failed (Service Unavailable)"],
  [200, "the response is not from a Kubernetes API server"],
])("a plain-text response with status %i is reported as: %s", async (status, message) => {
  const api = await startApi(first);
  writeKubeconfig({ shop: api.cluster });
  api.onRequest = (_request, response) => response.writeHead(status).end("Try again later.");
  await expect(open().inspect("a")).rejects.toThrow(message);
});

test.each([
  { currentContexts: ["a", "b", "c"], selected: "a" },
  { currentContexts: ["", "b", "c"], selected: "b" },
])(
  "of the current contexts $currentContexts in KUBECONFIG, $selected applies, as in kubectl",
  async ({ currentContexts, selected }) => {
    const apis = { a: await startApi(first), b: await startApi(first), c: await startApi(first) };
    const files = Object.entries(apis).map(([name, { cluster }], index) => {
      const config = {
        apiVersion: "v1",
        "current-context": currentContexts[index],
        clusters: [{ name, cluster }],
        contexts: [{ name, context: { cluster: name, user: name } }],
        users: [{ name, user: { token: "t" } }],
      };
      return writeFile(name, JSON.stringify(config));
    });
    vi.stubEnv("KUBECONFIG", files.join(path.delimiter));
    onTestFinished(() => void vi.unstubAllEnvs());
    await using locks = createLocks({ provider: kubernetes({ namespace: "locks" }) });
    await locks.inspect("a");
    const used = Object.entries(apis).filter(([, { requestCount }]) => requestCount > 0);
    expect(used.map(([name]) => name)).toEqual([selected]);
  },
);
