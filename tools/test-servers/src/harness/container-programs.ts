import type { ProgramKind } from "./program-kind.ts";

/** The shell and tools of Alpine Linux. Debian's two builds conflict, so either one is accepted if it is installed. */
export const busyboxKind: ProgramKind = {
  name: "busybox",
  binary: "busybox",
  debianPackages: ["busybox-static"],
};

/** The init process of the container recipe in the command-line reference. */
export const tiniKind: ProgramKind = {
  name: "tini",
  binary: "tini",
  debianPackages: ["tini"],
};
