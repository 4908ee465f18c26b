import type { Fault, Scene } from "@holdfast/backends/chaos/fault";
import { breakFor, severalTimes } from "@holdfast/backends/chaos/fault-steps";

const HOUR_MS = 3_600_000;
const ROUNDS = { countMax: 20, pauseMs: [1, 100] } as const;
/** The total across all workers. */
const WAITERS_MIN = 100;
const WAITERS_MAX = 300;

/** Faults of the worker processes. They apply to every backend. */
export const workerFaults: readonly Fault[] = [
  {
    id: "worker-killed",
    about: "a worker is killed with SIGKILL and replaced",
    side: "fleet",
    inflict: (scene) => scene.fleet.kill(anyWorker(scene)),
  },
  {
    id: "worker-terminated",
    about: "a worker receives SIGTERM, shuts down and is replaced",
    side: "fleet",
    inflict: (scene) => scene.fleet.askToClose(anyWorker(scene)),
  },
  // Imitates a long GC or VM pause: the worker resumes after others have taken its locks.
  {
    id: "worker-paused",
    about: "a worker is paused with SIGSTOP for up to twice the longest TTL",
    side: "fleet",
    async inflict(scene) {
      const { fleet, random, ttlMsMax } = scene;
      const index = anyWorker(scene);
      await breakFor(scene, {
        lastMs: random.between(0.3, 2) * ttlMsMax,
        begin: () => fleet.pause(index),
        end: () => fleet.resume(index),
      });
    },
  },
  {
    id: "worker-stalled",
    about: "a worker's event loop is blocked for up to 1.5 times the longest TTL",
    side: "fleet",
    async inflict(scene) {
      const { fleet, random, ttlMsMax, sleep, note } = scene;
      const index = anyWorker(scene);
      const stallMs = Math.round(random.between(0.1, 1.5) * ttlMsMax);
      note(`${stallMs} ms`);
      fleet.stall(index, stallMs);
      await sleep(stallMs);
    },
  },
  {
    id: "worker-blocked",
    about:
      "a worker keeps using its leases in synchronous work for up to four times the longest TTL",
    side: "fleet",
    async inflict(scene) {
      const { fleet, random, ttlMsMax, sleep, note } = scene;
      const index = anyWorker(scene);
      const blockMs = Math.round(random.between(0.5, 4) * ttlMsMax);
      note(`${blockMs} ms`);
      fleet.block(index, blockMs);
      await sleep(blockMs);
    },
  },
  {
    id: "worker-clock-shifted",
    about: "a worker's wall clock jumps by up to an hour, and back",
    side: "fleet",
    movesTargetClock: true,
    async inflict(scene) {
      const { fleet, random, ttlMsMax, note } = scene;
      const index = anyWorker(scene);
      const byMs = Math.round(random.between(-1, 1) * HOUR_MS);
      note(`${Math.round(byMs / 1_000)} s`);
      await breakFor(scene, {
        lastMs: random.between(0.1, 2) * ttlMsMax,
        begin: () => fleet.shiftWallClock(index, byMs),
        end: () => fleet.shiftWallClock(index, -byMs),
      });
    },
  },
  // The time counts against leases although the monotonic clock does not show it.
  {
    id: "worker-suspended",
    about: "a worker sees a system suspend of up to three times the longest TTL",
    side: "fleet",
    movesTargetClock: true,
    inflict(scene) {
      const { fleet, random, ttlMsMax, note } = scene;
      const index = anyWorker(scene);
      const sleptMs = Math.round(random.between(0.05, 3) * ttlMsMax);
      note(`${sleptMs} ms`);
      fleet.suspend(index, sleptMs);
      return Promise.resolve();
    },
  },
  {
    id: "acquires-aborted",
    about: "all pending acquires in all workers are aborted, up to 20 times",
    side: "fleet",
    async inflict(scene) {
      const { fleet } = scene;
      await severalTimes(scene, ROUNDS, () => {
        for (let index = 0; index < fleet.size; index += 1) fleet.abort(index);
      });
    },
  },
  // Stresses local and server queues, polling, and split votes in a quorum.
  {
    id: "crowd-gathered",
    about: `${WAITERS_MIN} to ${WAITERS_MAX} extra acquires of one name at once, most of which soon give up`,
    side: "fleet",
    async inflict({ fleet, random, ttlMsMax, sleep, note }) {
      const waiterCount = random.integer(WAITERS_MIN, WAITERS_MAX);
      const name = random.pick(fleet.names);
      const waitMsMax = Math.round(random.between(0.05, 0.5) * ttlMsMax);
      note(`${waiterCount} waiters on ${name}, for up to ${waitMsMax} ms`);
      for (let index = 0; index < fleet.size; index += 1) {
        fleet.gather(index, { name, waiterCount: Math.ceil(waiterCount / fleet.size), waitMsMax });
      }
      await sleep(waitMsMax);
    },
  },
];

/** Picks a worker and returns its index. */
function anyWorker({ fleet, random, note }: Scene): number {
  const index = random.integer(0, fleet.size - 1);
  note(`worker ${index}`);
  return index;
}
