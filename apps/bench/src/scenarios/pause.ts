import { setTimeout as sleepMs } from "node:timers/promises";
import type { LockClient } from "@holdfast/backends/bench/strategy";
import pTimeout from "p-timeout";
import { hostUs } from "../host-clock.ts";
import type { PauseCourse } from "../method/details.ts";
import { routeDirectly } from "../network/routing.ts";
import type { Scenario } from "../scenario.ts";
import { openStore, type StoreValues } from "./parts/store.ts";
import { acquirePatiently, type Claim } from "./parts/turns.ts";

/**
 * Longest wait for the lock of a stopped process, in ttls: some libraries ask again every 10 s only. A
 * lock that lives with its connection is never free.
 */
const TTL_COUNT_MAX = 6;
/** The holder is stopped while it thinks between its read and its write. */
const THINK_MS = 400;
const STOP_AFTER_MS = 100;
/** What the other process writes meanwhile. */
const OTHER_WRITES = 10;
const REHEARSAL_COUNT = 20;
/** How often a writer that listens looks whether it was told. */
const LISTEN_STEP_MS = 1;

/** What a holder that stood still past its ttl does to what the lock protects, and when it is told. */
export const pause: Scenario = {
  id: "pause",
  about:
    "the holder is paused beyond its TTL and then writes: lost writes, time until it is notified",
  usesServer: true,
  needsPosix: true,
  secondsDefault: 0,
  roundsDefault: 2,
  metrics: [
    { id: "lostWrites", title: "lost\nwrites", kind: "count" },
    { id: "lostWritesFenced", title: "lost with\nfencing", kind: "count", needs: "fencing" },
    { id: "toldMs", title: "resumed →\nnotified", kind: "ms", needs: "lossSignal" },
    { id: "takeoverMs", title: "paused →\ntaken over", kind: "ms" },
  ],
  variants: [{ title: "ttl 2 s", params: { ttlMs: 2_000, writes: OTHER_WRITES } }],
  paramsFor: ({ backend }, variant) => (backend === "process" ? undefined : variant.params),
  work: [write],
  async open({ strategy, params: { ttlMs = 0 }, start }) {
    const pauses: PauseCourse[] = [];
    const patienceMs = ttlMs * TTL_COUNT_MAX;
    return {
      async measure() {
        await using store = await openStore();
        await using fleet = await start(2);
        const [first, second] = [fleet.at(0), fleet.at(1)];
        const run = (hand: typeof first, work: Pick<Wish, "thinkMs" | "writes" | "listenMs">) => {
          const lock = { name: `bench:pause:${strategy.id}`, ttlMs, storeUrl: store.url };
          const untilUs = hostUs() + patienceMs * 2 * 1000;
          return hand.run(write, { ...lock, ...work, untilUs }, patienceMs * 2);
        };
        const holder = run(first, { thinkMs: THINK_MS, writes: 1, listenMs: ttlMs });
        holder.catch(() => {});
        await Promise.race([store.read, holder]);
        await sleepMs(STOP_AFTER_MS);
        const stoppedUs = hostUs();
        first.signal("SIGSTOP");
        const other = run(second, { thinkMs: 0, writes: OTHER_WRITES, listenMs: 0 });
        await pTimeout(other, { milliseconds: patienceMs, fallback: () => undefined });
        const resumedUs = hostUs();
        first.signal("SIGCONT");
        const { toldUs } = await holder;
        const { grantedUs } = await other;
        const sinceStopMs = (us: number): number => (us - stoppedUs) / 1000;
        const takeoverMs = grantedUs < resumedUs ? sinceStopMs(grantedUs) : undefined;
        const { lostWrites, lostWritesFenced } = store.losses();
        pauses.push({
          resumedMs: sinceStopMs(resumedUs),
          takenOverMs: takeoverMs ?? null,
          toldMs: toldUs === undefined ? null : sinceStopMs(toldUs),
          lostWrites,
        });
        const toldMs = toldUs && (toldUs - resumedUs) / 1000;
        return { lostWrites, lostWritesFenced, toldMs, takeoverMs };
      },
      details: () => ({ pauses }),
    };
  },
};

interface Wish extends Claim {
  readonly storeUrl: string;
  readonly thinkMs: number;
  readonly writes: number;
  /** How long after its writes it waits to be told of a loss. */
  readonly listenMs: number;
}

/**
 * Takes the lock, reads the store, thinks, and then writes so many times what it read and one more each time. It does
 * not look whether it still has the lock.
 */
async function write(client: LockClient, request: Wish) {
  const { name, storeUrl, thinkMs, writes, listenMs } = request;
  routeDirectly(storeUrl);
  // The first requests of a process take it milliseconds, in which it could not be told of anything.
  for (let count = 0; count < REHEARSAL_COUNT; count += 1) {
    await (await fetch(storeUrl, { method: "POST", body: "{}" })).json();
  }
  const { holding, grantedUs } = await acquirePatiently(client, request);
  let toldUs: number | undefined;
  client.onLost?.(holding, () => {
    toldUs ??= hostUs();
  });
  const found = (await (await fetch(storeUrl)).json()) as StoreValues;
  await sleepMs(thinkMs);
  const token = client.token?.(holding)?.toString();
  for (let count = 1; count <= writes; count += 1) {
    const values = { plain: found.plain + count, fenced: found.fenced + count };
    const body = JSON.stringify({ ...values, token });
    await (await fetch(storeUrl, { method: "PUT", body })).json();
  }
  const untilUs = hostUs() + (client.onLost === undefined ? 0 : listenMs * 1000);
  while (toldUs === undefined && hostUs() < untilUs) await sleepMs(LISTEN_STEP_MS);
  // Libraries differ in what they say to the release of a lock that was lost; all of it is right.
  await Promise.resolve(client.release(name, holding)).catch(() => {});
  return { grantedUs, toldUs };
}
