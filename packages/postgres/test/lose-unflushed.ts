import { closeSync, openSync, writeSync } from "node:fs";
import path from "node:path";
import type { PostgresServer } from "@holdfast/test-servers";

const SEGMENT_BYTES = 16 * 1024 * 1024;

/**
 * Simulates a power failure: kills the server and discards its unflushed WAL. Killing alone would leave those
 * writes in the operating system's cache. Requires the default WAL segment size.
 */
export async function loseUnflushed(server: PostgresServer): Promise<number> {
  const [row] = await server.query(
    "SELECT (pg_current_wal_flush_lsn() - '0/0'::pg_lsn)::text AS flushed, " +
      "(pg_current_wal_insert_lsn() - '0/0'::pg_lsn)::text AS inserted, " +
      "left(pg_walfile_name(pg_current_wal_insert_lsn()), 8) AS timeline",
  );
  await server.kill();
  const [flushed, inserted] = [Number(row?.["flushed"]), Number(row?.["inserted"])];
  const folder = path.join(String(server.dataDir), "pg_wal");
  for (let at = flushed; at < inserted;) {
    const segment = Math.floor(at / SEGMENT_BYTES);
    const end = (segment + 1) * SEGMENT_BYTES;
    // The file name is the timeline followed by the segment number, which is split at 4 GiB boundaries.
    const high = Math.floor(segment / 256);
    const name = `${row?.["timeline"]}${hex(high)}${hex(segment % 256)}`;
    overwrite(path.join(folder, name), at % SEGMENT_BYTES, end - at);
    at = end;
  }
  return inserted - flushed;
}

function hex(value: number): string {
  return value.toString(16).toUpperCase().padStart(8, "0");
}

function overwrite(file: string, from: number, length: number): void {
  const descriptor = openSync(file, "r+");
  try {
    writeSync(descriptor, Buffer.alloc(length), 0, length, from);
  } finally {
    closeSync(descriptor);
  }
}
