import { fixtures } from "@holdfast/backends";
import type { Subject } from "../subject.ts";

export const holdfast: Subject = {
  id: "holdfast",
  about: "Holdfast, with the adapter of the backend",
  backends: fixtures.map(({ id }) => id),
  isFenced: true,
  isRenewed: true,
  isOnTargetClock: true,
  hasOutageLimits: true,
  open: async (target) => {
    const { openHoldfast } = await import("./holdfast-client.ts");
    return await openHoldfast(target);
  },
};

/** Shorter than the longest blocks of `worker-blocked`, which therefore count as hangs. */
const blockedMsMax = (ttlMsMax: number): number => 2 * ttlMsMax;

export const holdfastThread: Subject = {
  ...holdfast,
  id: "holdfast-thread",
  about: "Holdfast with blockedMsMax, which runs the adapter in a worker thread",
  blockedMsMax,
  open: async (target) => {
    const { openHoldfast } = await import("./holdfast-client.ts");
    return await openHoldfast(target, blockedMsMax(target.ttlMsMax));
  },
};
