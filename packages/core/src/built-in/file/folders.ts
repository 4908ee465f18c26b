import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fchownSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  renameSync,
  rmdirSync,
  statfsSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { faultError } from "../../provider/fault.ts";
import type { Finding } from "../../provider/provider.ts";
import { discard, filesIn, orElse, winsRace } from "./file-calls.ts";

/**
 * Linux `statfs` types of file systems that several hosts can share: NFS, SMB, CIFS, SMB 2, AFS, Ceph, Lustre, BeeGFS,
 * FUSE, GFS2, OCFS2, GPFS, 9P, and the shared folders of VirtualBox, VMware and Parallels.
 */
const NETWORK_TYPES: readonly number[] = [
  0x6969, 0x517b, 0xff534d42, 0xfe534d42, 0x5346414f, 0x00c36400, 0x0bd00bd0, 0x19830326,
  0x65735546, 0x01161970, 0x7461636f, 0x47504653, 0x01021997, 0x786f4256, 0xbacbacbc, 0x7c7c6673,
];
const STICKY_BIT = 0o1000;

/** Returns the current user's default folder. It ignores `TMPDIR`, which differs between a shell and a cron job. */
export function defaultRoot(): string {
  const userId = process.geteuid?.() ?? undefined;
  return userId === undefined ? path.join(tmpdir(), "holdfast") : `/tmp/holdfast-${userId}`;
}

/** Creates the lock folder, but not its parents. Throws if the folder is unsafe for locks. */
export function prepareRoot(root: string): void {
  const create = (): boolean => {
    mkdirSync(root, { mode: 0o700 });
    if (root !== defaultRoot()) inheritAccess(root);
    return true;
  };
  const isCreated = orElse(false, create, { codes: ["EEXIST", "ENOENT"] });
  // `existsSync` throws if the permission model denies it.
  if (!isCreated && !orElse(false, () => existsSync(root))) assertParentExists(root);
  assertSafe(root);
}

/**
 * Returns whether the lock folder exists, without creating it: a folder that root created while reading could lock its
 * intended user out. Throws if the folder is unsafe for locks or could not be created.
 */
export function findRoot(root: string): boolean {
  const parent = path.dirname(root);
  const exists = orElse(undefined, () => lstatSync(root), { codes: ["ENOENT"] }) !== undefined;
  if (exists) assertSafe(root);
  else {
    assertParentExists(root);
    orElse(undefined, () => accessSync(parent, constants.W_OK | constants.X_OK), { codes: [] });
    assertSafe(parent);
  }
  return exists;
}

/** A missing parent is not created, because it may be a volume that is not mounted. */
function assertParentExists(root: string): void {
  const parent = path.dirname(root);
  if (orElse(undefined, () => statSync(parent), { codes: ["ENOENT"] }) !== undefined) return;
  const text = `the lock folder ${root} cannot be created because ${parent} does not exist; create or mount that folder`;
  throw faultError("file", { kind: "permanent", reason: "ENOENT", text });
}

function assertSafe(root: string): void {
  const { type, ownerId } = orElse(
    { type: 0, ownerId: 0 },
    () => ({ type: statfsSync(root).type, ownerId: lstatSync(root).uid }),
    { codes: [] },
  );
  if (process.platform === "linux" && NETWORK_TYPES.includes(type)) {
    const text = `a network file system cannot guarantee mutual exclusion; use a local folder instead of ${root}`;
    throw faultError("file", { kind: "permanent", reason: "NETWORK", text });
  }
  // Check the owner of the default folder, because any user could have created it in /tmp.
  if (root === defaultRoot() && ownerId !== (process.geteuid?.() ?? ownerId)) {
    const text = `${root} belongs to another user, who could modify your locks; use another folder`;
    throw faultError("file", { kind: "permanent", reason: "OWNER", text });
  }
}

/** Atomically creates a folder with its final owner and an optional empty file, unless a non-empty folder exists. POSIX only. */
export function createFolder(folder: string, file?: string): void {
  winsRace(() => {
    const staging = mkdtempSync(path.join(path.dirname(folder), "new-"));
    try {
      if (file !== undefined) writeFileSync(path.join(staging, file), "", { flag: "wx" });
      inheritAccess(staging);
      renameSync(staging, folder);
    } catch (error) {
      if (file !== undefined) discard(path.join(staging, file));
      rmdirSync(staging);
      throw error;
    }
  });
}

/** Reports folders that the current user cannot modify. */
export function accessFindings(root: string): readonly Finding[] {
  const denied = isDenied(root)
    ? root
    : filesIn(root)
        .filter((name) => /^[0-9a-f]{2}$/.test(name))
        .flatMap((name) => [path.join(root, name), path.join(root, name, "turn")])
        .find(isDenied);
  if (denied === undefined) return [];
  const what = `the current user cannot write to ${denied}, so locks stored there cannot be acquired`;
  const remedy = `use another folder or, if ${root} contains only locks, make this user the owner of it and its contents (chown -R)`;
  return [{ severity: "error", what, remedy }];
}

/** Reports a disk without free blocks or inodes. */
export function spaceFindings(root: string): readonly Finding[] {
  const disk = orElse(undefined, () => statfsSync(existsSync(root) ? root : path.dirname(root)));
  if (disk === undefined) return [];
  // Root can use the reserved blocks. A total of 0 means that the file system sets no limit.
  const freeBlocks = process.geteuid?.() === 0 ? disk.bfree : disk.bavail;
  const isFull = (disk.blocks > 0 && freeBlocks === 0) || (disk.files > 0 && disk.ffree === 0);
  if (!isFull) return [];
  const what = `the disk of ${root} is full, so locks cannot be acquired`;
  return [{ severity: "error", what, remedy: "free some space or inodes on that disk" }];
}

function isDenied(folder: string): boolean {
  try {
    accessSync(folder, constants.R_OK | constants.W_OK | constants.X_OK);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ENOENT";
  }
}

/**
 * When running as root, makes a new folder accessible to the users who can write to its parent. Otherwise one run with
 * sudo would lock them out. This is safe because they could already replace the folder.
 */
function inheritAccess(folder: string): void {
  if (process.geteuid?.() !== 0) return;
  const { uid, gid, mode } = statSync(path.dirname(folder));
  const writeBits = mode & STICKY_BIT ? 0 : mode & 0o022;
  if (uid === 0 && writeBits === 0) return;
  // O_NOFOLLOW is needed because a user who can write to the parent could replace the folder with a symbolic link.
  const descriptor = openSync(folder, constants.O_DIRECTORY | constants.O_NOFOLLOW);
  const change = (): void => {
    fchmodSync(
      descriptor,
      0o700 | (writeBits & 0o020 ? 0o070 : 0) | (writeBits & 0o002 ? 0o007 : 0),
    );
    fchownSync(descriptor, uid, gid);
  };
  try {
    // Some file systems and containers do not let root change ownership.
    orElse(undefined, change, { codes: ["EPERM", "EINVAL", "ENOTSUP", "ENOSYS"] });
  } finally {
    closeSync(descriptor);
  }
}
