import { type BigIntStats, fstatSync, lstatSync, readdirSync, readlinkSync } from "node:fs";

/**
 * At startup, Node.js marks descriptors 3 to 15 close-on-exec, and any that follow without a gap, so a child does not
 * inherit them. Those that the parent process left unused are taken by Node's event queues and internal pipes.
 */
const CANDIDATES = Array.from({ length: 13 }, (_, index) => index + 3);
const PROC_FDS = "/proc/self/fd";

/**
 * The descriptors above stderr that the parent process passed in, as in `3>log`. Node.js does not
 * record them, so they are identified by type. Call this before opening any connection.
 */
export function inheritedDescriptors(): readonly number[] {
  const links = attempt(readLinks);
  if (links === undefined) return CANDIDATES.filter((fd) => attempt(() => isInheritedFile(fd)));
  // Files that this process opened itself come after its event queues.
  const fdMax = Math.max(...CANDIDATES, ...links.filter(isEventQueue).map(({ fd }) => fd));
  return links
    .filter((link) => link.fd > 2 && link.fd <= fdMax && isInheritedLink(link, links))
    .map(({ fd }) => fd);
}

/** An entry of /proc/self/fd. */
interface Link {
  readonly fd: number;
  readonly target: string;
  /** Reflects whether the descriptor was opened for reading or for writing. */
  readonly mode: number;
}

function readLinks(): readonly Link[] {
  return readdirSync(PROC_FDS).flatMap((name) => {
    const file = `${PROC_FDS}/${name}`;
    const read = () => ({
      fd: Number(name),
      target: readlinkSync(file),
      mode: lstatSync(file).mode,
    });
    return attempt(read) ?? [];
  });
}

function isEventQueue({ target }: Link): boolean {
  return target.startsWith("anon_inode:");
}

function isInheritedLink(link: Link, links: readonly Link[]): boolean {
  if (isEventQueue(link)) return false;
  if (!link.target.startsWith("pipe:")) return true;
  // Excludes Node's internal pipes: this process holds both of their ends, and their descriptors come after an event
  // queue's.
  const hasBothEnds = links.some(
    ({ target, mode }) => target === link.target && mode !== link.mode,
  );
  return !(hasBothEnds && links.some((each) => each.fd < link.fd && isEventQueue(each)));
}

/** Without /proc, a pipe is recognized only if it duplicates stdin, stdout or stderr. */
function isInheritedFile(fd: number): boolean {
  const stats = statsOf(fd);
  if (stats.isFIFO())
    return [0, 1, 2].some((stdio) => stats.ino > 0 && statsOf(stdio).ino === stats.ino);
  return stats.isFile() || stats.isDirectory() || stats.isCharacterDevice() || stats.isSocket();
}

/**
 * After a plain `fstatSync` of a pipe or socket, the module loader stops resolving symbolic links, so a driver that
 * pnpm installed would not find its dependencies. `bigint` avoids this: https://github.com/nodejs/node/issues/51142.
 */
function statsOf(fd: number): BigIntStats {
  return fstatSync(fd, { bigint: true });
}

/** Returns undefined if the descriptor is closed or /proc is unavailable. */
function attempt<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
