import { accessSync, constants, statfsSync } from "node:fs";
import { freemem } from "node:os";

const FOLDER = "/dev/shm";
/** MongoDB, MySQL and etcd each allocate several hundred megabytes, and a dozen test files can run at once. */
const ALL_SERVERS_BYTES = 8 * 2 ** 30;

/**
 * Returns a folder in memory for the data of test servers, if the machine has room for it. On a shared disk, one test's
 * writes can delay the `fsync` of another test's server by seconds, which is an outage that the test does not expect.
 *
 * @param {number} [neededBytes] Default: enough for the servers of a full test run.
 * @returns {string | undefined}
 */
export function memoryFolder(neededBytes = ALL_SERVERS_BYTES) {
  try {
    accessSync(FOLDER, constants.W_OK);
    const { bavail, bsize } = statfsSync(FOLDER);
    // A container's memory limit can be far below the size of the file system.
    const freeBytes = Math.min(bavail * bsize, freemem(), process.availableMemory?.() ?? Infinity);
    return freeBytes >= neededBytes ? FOLDER : undefined;
  } catch {
    return undefined;
  }
}
