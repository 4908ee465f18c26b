import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, readdir, readFile, rm, stat } from "node:fs/promises";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { ScenarioResult } from "../src/scenarios/run/scenario-result.ts";
import type { RunView } from "../src/web/run-view.ts";
import { WebProcess } from "./web-process.ts";

const WAIT_MS_MAX = 60_000;
const TEST_MS_MAX = 2 * WAIT_MS_MAX;

const SELECTION = {
  strategies: ["memory"],
  scenarios: ["local"],
  seconds: 0.05,
  rounds: 1000,
  watch: false,
};

let folder: string;
let server: WebProcess;
let origin: string;
let token: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "holdfast-web-"));
  server = await WebProcess.start(folder);
  ({ origin } = new URL(server.url));
  token = new URL(server.url).searchParams.get("token") ?? "";
}, TEST_MS_MAX);

afterAll(async () => {
  await server.end();
  await rm(folder, { recursive: true });
}, TEST_MS_MAX);

interface RequestOptions {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
}

interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly body: string;
}

/** Uses `node:http`, because `fetch` does not allow overriding the Host header. */
async function send(
  path: string,
  { method = "GET", headers, body }: RequestOptions = {},
): Promise<HttpResponse> {
  const outgoing = request(`${origin}${path}`, { method, headers: { ...headers } });
  outgoing.end(body === undefined ? undefined : JSON.stringify(body));
  return new Promise((resolve, reject) => {
    outgoing.once("error", reject);
    outgoing.once("response", async (response) => {
      const { statusCode: status = 0, headers: responseHeaders } = response;
      resolve({ status, headers: responseHeaders, body: await text(response) });
    });
  });
}

/** Sends a request with the token and origin that the page uses. */
function sendAsPage(path: string, options: RequestOptions = {}): Promise<HttpResponse> {
  const headers = { authorization: `Bearer ${token}`, origin };
  return send(path, { ...options, headers: { ...headers, ...options.headers } });
}

describe("access control", () => {
  const here = "/?token=TOKEN";
  const figures = "/api/results/x.json?token=TOKEN";
  test.each([
    ["no token", { path: "/", headers: {}, status: 401 }],
    ["a wrong token", { path: "/?token=nearly-the-right-one", headers: {}, status: 401 }],
    ["no token for a result", { path: "/api/results/x.json", headers: {}, status: 401 }],
    ["a foreign host name", { path: here, headers: { host: "evil.example" }, status: 403 }],
    [
      "a foreign host name for an asset",
      { path: "/assets/page.js", headers: { host: "evil.example" }, status: 403 },
    ],
    ["a non-loopback address", { path: here, headers: { host: "192.168.1.1" }, status: 403 }],
    [
      "a foreign origin",
      { path: figures, headers: { origin: "http://evil.example" }, status: 403 },
    ],
    ["a null origin", { path: figures, headers: { origin: "null" }, status: 403 }],
  ])("rejects a request with %s", async (_who, { path, headers, status }) => {
    const response = await send(path.replace("TOKEN", token), { headers });
    expect(response.status).toBe(status);
    expect(response.body).not.toContain(token);
  });

  test("rejects a POST with a missing or foreign origin, or without a token", async () => {
    const authorization = `Bearer ${token}`;
    for (const headers of [{ authorization }, { authorization, origin: "http://localhost" }]) {
      expect((await send("/api/run", { method: "POST", headers, body: SELECTION })).status).toBe(
        403,
      );
    }
    expect((await send("/api/run", { method: "POST", headers: { origin } })).status).toBe(401);
  });

  test("serves the page with a policy that forbids external resources", async () => {
    const { status, headers, body } = await send(`/?token=${token}`);
    expect(status).toBe(200);
    expect(headers["content-security-policy"]).toMatch(/^default-src 'none'; script-src 'self';/);
    expect(headers["referrer-policy"]).toBe("no-referrer");
    expect(body).not.toMatch(/(?:src|href)="(?!\/(?!\/)|#|data:,")/);
    expect((await send("/assets/page.js")).status).toBe(200);
  });

  test.each([
    "/assets/web-main.ts",
    "/assets/..%2f..%2fsrc%2fweb%2fweb-main.ts",
    "/api/results/..%2fsession.json",
  ])("does not serve the unrelated file %s", async (path) => {
    expect((await sendAsPage(path)).status).toBe(404);
  });
});

describe("the API", () => {
  test.each([
    [{ ...SELECTION, strategies: [] }, "choose at least one strategy"],
    [{ ...SELECTION, strategies: ["memroy"] }, 'unknown value "memroy"; did you mean memory?'],
    [{ ...SELECTION, scenarios: ["local", 7] }, '--scenarios has the unknown value "7"'],
    [{ ...SELECTION, rounds: 0 }, "--rounds takes a whole number from 1 to 1000"],
    [{ ...SELECTION, seconds: {} }, "--seconds takes a number"],
    [{ workload: { rate: "fast" } }, "--rate takes a number"],
    [{ workload: { processes: 65 } }, "--processes takes a whole number from 1 to 64"],
    [null, "choose something to measure"],
  ])("rejects the invalid selection %j", async (body, why) => {
    const response = await sendAsPage("/api/run", { method: "POST", body });
    expect(response.status).toBe(400);
    expect(JSON.parse(response.body)).toEqual({ why: expect.stringContaining(why) });
  });

  test("rejects the upload of a file that is not a result", async () => {
    const response = await sendAsPage("/api/results?name=mine.json", { method: "POST", body: {} });
    expect(response.status).toBe(400);
    expect(response.body).toContain("mine.json is not a benchmark result");
  });

  test("refuses a run whose body arrives after another run has started", async () => {
    const body = JSON.stringify(SELECTION);
    const headers = {
      authorization: `Bearer ${token}`,
      origin,
      expect: "100-continue",
      "content-length": body.length,
    };
    const slow = request(`${origin}/api/run`, { method: "POST", headers });
    await once(slow, "continue");
    expect((await sendAsPage("/api/run", { method: "POST", body: SELECTION })).status).toBe(201);
    const [response] = await once(slow.end(body), "response");
    response.resume();
    await sendAsPage("/api/stop", { method: "POST" });
    expect(response.statusCode).toBe(409);
  });

  test(
    "allows only one run at a time",
    async () => {
      const start = (): Promise<HttpResponse> =>
        sendAsPage("/api/run", { method: "POST", body: SELECTION });
      expect((await start()).status).toBe(201);
      expect((await start()).status).toBe(409);
      const { body } = await sendAsPage("/api/stop", { method: "POST" });
      expect((JSON.parse(body) as RunView).phase).toBe("stopped");
      expect((await start()).status).toBe(201);
      await sendAsPage("/api/stop", { method: "POST" });
    },
    TEST_MS_MAX,
  );
});

test.runIf(existsSync("/proc/self/task"))(
  "a killed run is reported as failed, and another run can start",
  async () => {
    await sendAsPage("/api/run", { method: "POST", body: SELECTION });
    const { pid } = server.child;
    const children = await readFile(`/proc/${pid}/task/${pid}/children`, "utf8");
    for (const child of children.split(" ").filter(Boolean)) process.kill(Number(child), "SIGKILL");
    expect(await server.status(/Failed/)).toContain(
      "the benchmark process exited unexpectedly (SIGKILL)",
    );
    expect((await sendAsPage("/api/run", { method: "POST", body: SELECTION })).status).toBe(201);
    await sendAsPage("/api/stop", { method: "POST" });
  },
  TEST_MS_MAX,
);

test(
  "Ctrl-C during a run exits with 0, saves partial results and forgets the token",
  async () => {
    const own = await mkdtemp(join(tmpdir(), "holdfast-web-"));
    const short = await WebProcess.start(own);
    expect((await stat(join(own, "session.json"))).mode & 0o777).toBe(0o600);
    const scenarios = ["local", "fairness", "waiters"];
    await short.send("run", { ...SELECTION, scenarios, seconds: 0.3, rounds: 5 });
    const files = async (): Promise<readonly string[]> =>
      (await readdir(own)).filter((file) => /^\d.*\.json$/.test(file));
    await expect.poll(files, { timeout: WAIT_MS_MAX }).toHaveLength(1);
    expect(await short.end("SIGINT")).toBe(0);
    const [file = ""] = await files();
    const { complete, results } = JSON.parse(
      await readFile(join(own, file), "utf8"),
    ) as ScenarioResult;
    expect(complete).toBe(false);
    expect(results.map(({ scenario }) => scenario)).toContain("local");
    expect(await readdir(own)).toEqual([file, "session.json"]);
    expect(await readFile(join(own, "session.json"), "utf8")).not.toContain("token");
    await rm(own, { recursive: true });
  },
  TEST_MS_MAX,
);
