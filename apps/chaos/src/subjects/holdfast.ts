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
