import type { ProgramKind } from "./program-kind.ts";

/** Debian omits these folders from an ordinary user's PATH. */
const systemFolders = (): readonly string[] => ["/usr/sbin", "/sbin"];

/** Drops packets in a test's own network namespace. */
export const nftKind: ProgramKind = {
  name: "nft",
  binary: "nft",
  folders: systemFolders,
  debianPackages: ["nftables"],
};

/** Enables the loopback interface of a new network namespace. */
export const ipKind: ProgramKind = {
  name: "ip",
  binary: "ip",
  folders: systemFolders,
  debianPackages: ["iproute2"],
};

/** Creates namespaces without privileges. */
export const unshareKind: ProgramKind = {
  name: "unshare",
  binary: "unshare",
  debianPackages: ["util-linux"],
};
