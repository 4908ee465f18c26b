import pTimeout from "p-timeout";
import { type Routes, routeConnections } from "../harness/latency/routing.ts";
import type { AgentMessage, AgentRequest } from "../harness/processes/agent.ts";
import { errorText } from "../harness/servers/error-text.ts";
import type { Call } from "./arrivals.ts";
import {
  type BackendFacts,
  type ClientSource,
  type ConfigSource,
  listBackends,
  openClient,
  readFacts,
  timeCommit,
  type UserSource,
  type WorkloadClient,
} from "./open-client.ts";
import { type Schedule, serveArrivals, serveInSequence } from "./serve-arrivals.ts";

/** One process of the simulated service. A user's configuration and providers run only here. */

export interface Served {
  readonly calls: readonly Call[];
  readonly firstError: string | undefined;
}

interface Checked {
  /** The refusal of a restart guard. Undefined if the client got a lock. */
  readonly guard: string | undefined;
  /** Whether the client connected through `routes`. */
  readonly isRouted: boolean;
}

export interface ClientSteps {
  listBackends(source: ConfigSource): Promise<readonly string[]>;
  describe(source: UserSource): Promise<BackendFacts>;
  timeCommit(of: { readonly source: UserSource; readonly fixtureId: string }): Promise<number>;
  open(how: { readonly source: ClientSource; readonly routes: Routes | undefined }): Promise<void>;
  check(namePrefix: string): Promise<Checked>;
  /** Separate from `serve`, so that the transfer of a long schedule does not delay its first requests. */
  load(schedule: Schedule): Promise<void>;
  /** With `limitMs`, ignores when the requests are due, and sends them in sequence for at most that long. */
  serve(when: { readonly startUs: number; readonly limitMs: number | undefined }): Promise<Served>;
  close(nothing: undefined): Promise<boolean>;
}

/** Longer than the timeout of `locks.close()`. */
const CLOSE_MS_MAX = 6_000;

const closing = new AbortController();
let urls: readonly string[] = [];
let isRouted = false;
let client: WorkloadClient | undefined;
let schedule: Schedule | undefined;
let latestRequest: AgentRequest | undefined;

const steps: ClientSteps = {
  listBackends,
  describe(source) {
    urls = urlsOf(source);
    return readFacts(source);
  },
  timeCommit({ source, fixtureId }) {
    urls = urlsOf(source);
    return timeCommit(source, fixtureId);
  },
  async open({ source, routes }) {
    urls = urlsOf(source);
    routeConnections(routes, () => {
      isRouted = true;
    });
    client = await openClient(source);
  },
  async check(namePrefix) {
    closing.signal.throwIfAborted();
    const refusal = await client?.check(`${namePrefix}check-${process.pid}`);
    return { guard: refusal && errorText(refusal, urls), isRouted };
  },
  async load(next) {
    schedule = next;
  },
  async serve({ startUs, limitMs }) {
    if (client === undefined || schedule === undefined) throw new Error("the client is not ready");
    let firstError: string | undefined;
    const onError = (error: unknown): void => {
      firstError ??= errorText(error, urls);
    };
    const control = { startUs, signal: closing.signal, onError };
    const calls = await (limitMs === undefined
      ? serveArrivals(client.usingLock, schedule, control)
      : serveInSequence(client.usingLock, schedule, { ...control, limitMs }));
    return { calls, firstError };
  },
  async close() {
    closing.abort();
    return client === undefined || (await pTimeout(client.close(), { milliseconds: CLOSE_MS_MAX }));
  },
};

/** An uncaught error fails every further step except `close`, which can still release the locks. */
const crash = new Promise<never>((_, reject) => process.on("uncaughtException", reject));
crash.catch(() => {});

/** Signals can reach the whole process group, but the parent decides when clients stop. */
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => {});
process.on("disconnect", () => void steps.close(undefined).finally(() => process.exit(0)));
process.on("message", (request: AgentRequest & { kind: "work" }) => {
  latestRequest = request;
  const respond = (message: AgentMessage): void => {
    // An interrupted step sends no response, because the parent would mistake it for the response to `close`.
    if (request === latestRequest && process.connected) process.send?.(message);
  };
  const result = steps[request.step as keyof ClientSteps](request.argument as never);
  Promise.race(request.step === "close" ? [result] : [crash, result]).then(
    (value) => respond({ value }),
    (error: unknown) => respond({ error: errorText(error, urls) }),
  );
});

function urlsOf(source: ClientSource): readonly string[] {
  if ("target" in source) return source.target.urls;
  return "url" in source ? [source.url] : [];
}
