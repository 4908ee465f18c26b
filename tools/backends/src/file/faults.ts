import type { Fault } from "../chaos/fault.ts";
import { breakFor } from "../chaos/fault-steps.ts";
import type { Deployment } from "../fixture.ts";
import type { Disk } from "./disk.ts";

export interface FileDeployment extends Deployment {
  /** Undefined if no disk fault is planned, and without permission to mount a file system. */
  readonly disk: Disk | undefined;
}

/** Faults of the disk that holds the lock folder. */
export const diskFaults: readonly Fault<FileDeployment>[] = [
  {
    id: "disk-full",
    about: "the lock folder's disk is full",
    appliesTo: hasDisk,
    async inflict(scene) {
      const { disk } = scene.deployment;
      await breakFor(scene, {
        lastMs: scene.random.between(0.1, 1.5) * scene.ttlMsMax,
        begin: () => disk?.fill(),
        end: () => disk?.empty(),
      });
    },
  },
  {
    id: "disk-read-only",
    about: "the lock folder's disk becomes read-only",
    appliesTo: hasDisk,
    async inflict(scene) {
      const { disk } = scene.deployment;
      await breakFor(scene, {
        lastMs: scene.random.between(0.1, 1.5) * scene.ttlMsMax,
        begin: () => disk?.protect(),
        end: () => disk?.unprotect(),
      });
    },
  },
];

function hasDisk({ disk }: FileDeployment): true | string {
  return disk !== undefined || "it needs permission to mount a file system";
}
