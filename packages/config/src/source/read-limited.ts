import { constants, open, stat } from "node:fs/promises";
import { systemClock } from "@holdfast/core";
import { sleep } from "@holdfast/core/provider";
import type { ConfigPath } from "../config-path.ts";

const FILE_BYTES_MAX = 1_048_576;
const TOO_LARGE = `is larger than the limit of 1 MiB (${FILE_BYTES_MAX} bytes) for a configuration file`;
const PIPE_POLL_MS = 10;
const PIPE_WAIT_MS = 10_000;

/** Rejects a file that is too large or of the wrong type, without opening it. Only JSON can come from a pipe. */
export async function checkFile(file: string, configPath: ConfigPath): Promise<void> {
  // The attempt to read the file reports why it is inaccessible.
  const found = await stat(file).catch(() => undefined);
  if (found === undefined || found.isDirectory()) return;
  if (!found.isFile() && !(found.isFIFO() && isJson(file))) {
    throw configPath.error("is not a regular file");
  }
  if (found.size > FILE_BYTES_MAX) throw configPath.error(TOO_LARGE);
}

/** Reads a file or a named pipe, whose size is not known in advance. A pipe without a writer is empty. */
export async function readLimited(file: string, configPath: ConfigPath): Promise<Buffer> {
  await using handle = await open(file, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  const buffer = Buffer.allocUnsafe(FILE_BYTES_MAX + 1);
  const untilMs = systemClock.monotonicMs() + PIPE_WAIT_MS;
  let length = 0;
  while (length <= FILE_BYTES_MAX) {
    try {
      const { bytesRead } = await handle.read(buffer, length, buffer.length - length, null);
      if (bytesRead === 0) return buffer.subarray(0, length);
      length += bytesRead;
    } catch (error) {
      if (Object(error).code !== "EAGAIN") throw error;
      if (systemClock.monotonicMs() >= untilMs) {
        throw configPath.error(`is a pipe that was not closed within ${PIPE_WAIT_MS} ms`);
      }
      await sleep(systemClock, PIPE_POLL_MS);
    }
  }
  throw configPath.error(TOO_LARGE);
}

export function isJson(file: string): boolean {
  return file.toLowerCase().endsWith(".json");
}
