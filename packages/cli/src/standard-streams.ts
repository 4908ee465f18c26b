import { closeSync, createReadStream, write } from "node:fs";
import { Writable } from "node:stream";
import { isatty, WriteStream } from "node:tty";

/** The delay before writing again to a full pipe that another process has made non-blocking. */
const RETRY_MS = 20;

/**
 * Keeps Node.js from changing the pipes and the terminal that this process shares with others.
 *
 * The first access to `process.stderr`, even by a driver that only reads its `fd`, makes a pipe non-blocking, so that
 * other jobs' writes fail. The replacement streams use the descriptors as they are.
 *
 * At exit, Node.js restores the flags and terminal modes that it found at startup, and aborts if the terminal has hung up.
 * It skips closed descriptors.
 */
export function leaveStreamsUnchanged(): void {
  if (process.platform === "win32") return;
  replace("stdin", () => createReadStream("", { fd: 0, autoClose: false }));
  replace("stdout", () => outputStream(1));
  replace("stderr", () => outputStream(2));
  // An uncaught exception is printed after `exit`, but does not emit `beforeExit`.
  process.once("beforeExit", () => {
    process.once("exit", () => {
      for (const fd of [0, 1, 2]) closeQuietly(fd);
    });
  });
}

function replace(name: "stdin" | "stdout" | "stderr", create: () => object): void {
  let stream: object | undefined;
  Object.defineProperty(process, name, { get: () => (stream ??= create()) });
}

/** Writes in the thread pool, because a stalled reader must not block the renewal or the release. */
function outputStream(fd: number): Writable {
  const stream = new Writable({ write: (chunk, _encoding, done) => writeAll(fd, chunk, done) });
  const { hasColors, getColorDepth } = WriteStream.prototype;
  return Object.assign(stream, { fd }, isatty(fd) && { isTTY: true, hasColors, getColorDepth });
}

function writeAll(fd: number, data: Buffer, done: (error: Error | null) => void): void {
  write(fd, data, (error, byteCount) => {
    if (error?.code === "EAGAIN") setTimeout(() => writeAll(fd, data, done), RETRY_MS);
    else if (error !== null || byteCount === data.length) done(error);
    else writeAll(fd, data.subarray(byteCount), done);
  });
}

function closeQuietly(fd: number): void {
  try {
    closeSync(fd);
  } catch {
    // The descriptor is closed even if the call reports an earlier write error.
  }
}
