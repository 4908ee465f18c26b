import { existsSync, linkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { faultError } from "../../provider/fault.ts";
import type { Clock } from "../../time/clock.ts";
import { Expiry } from "./expiry.ts";
import { discard, filesIn, readIfPresent, winsRace } from "./file-calls.ts";
import { formatRecord, hashOf, type LockRecord, parseRecord } from "./lock-record.ts";
import { abandonedFiles, ownerLine } from "./owner-process.ts";
import { discardRecord, isRemovedRecord, removeRecord } from "./record-removal.ts";
import { readVersion, type Version } from "./version-counter.ts";

/** Attempts to commit one change before it fails with a transient error. */
export const ATTEMPTS_MAX = 1_000;
/** A file name starts with the hash of the lock name and a dot. */
const PREFIX_LENGTH = 33;

/** An unexpired record, as found in a listing. */
export interface StoredRecord extends LockRecord {
  readonly file: string;
  readonly remainingMs: number;
}

/** A request to hold a lock, or to keep holding it. */
export interface RecordRequest extends Pick<LockRecord, "holder" | "units" | "ttlMs"> {
  /** The first lines of the file, read by `inspect` and `list`. */
  readonly note?: string;
  readonly freeOnExit?: boolean | undefined;
  /** The last lines of the file. */
  readonly trailer?: string;
}

/** A record to write, and the same holder's records that it replaces. */
interface Change {
  readonly request: RecordRequest;
  readonly token: bigint;
  readonly replaced: readonly StoredRecord[];
}

/**
 * The records of one lock name. Names are hashed into 256 shard folders, each with a version counter.
 *
 * Changes use optimistic concurrency control: read the version, list the records, write the new record, then commit by
 * advancing the version. After a failed commit the process removes its record and retries. A successful commit proves
 * that the listing included every holder, and a process that is paused or killed midway never blocks the shard.
 */
export class RecordStore {
  readonly folder: string;
  /** The start of the file names that belong to this lock. */
  readonly prefix: string;
  /** The file that this store wrote last. After a successful `acquire`, it is the record of the grant. */
  lastFile = "";
  readonly #clock: Clock;

  constructor(root: string, name: string, clock: Clock) {
    const hash = hashOf(name);
    this.folder = path.join(root, hash.slice(0, 2));
    this.prefix = `${hash}.`;
    this.#clock = clock;
  }

  /** Lists this lock's records and removes the shard's expired ones. A record that is being renewed appears twice. */
  list(): readonly StoredRecord[] {
    return readShard(this.folder, this.prefix, this.#clock);
  }

  /** Removes the records that opted in to ending with their process, if it has exited. Returns the remaining records. */
  removeAbandoned(records: readonly StoredRecord[]): readonly StoredRecord[] {
    const abandoned = new Set(abandonedFiles(records.map(({ file }) => file)));
    for (const file of abandoned) removeRecord(file);
    return records.filter(({ file }) => !abandoned.has(file));
  }

  /** Adds a holder if `admits` accepts the current records, and returns its token. A repeated request renews the record. */
  acquire(
    request: RecordRequest,
    admits: (records: readonly StoredRecord[]) => boolean,
  ): bigint | undefined {
    return this.change((records, nextToken) => {
      const replaced = records.filter(({ holder }) => holder === request.holder);
      if (replaced.length === 0 && !admits(records)) return undefined;
      return { request, token: replaced[0]?.token ?? nextToken, replaced };
    });
  }

  /** Commits the change that `decide` derives from the current records, if any, and returns its token. */
  change(
    decide: (records: readonly StoredRecord[], nextToken: bigint) => Change | undefined,
  ): bigint | undefined {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      const version = readVersion(this.folder, this.#clock);
      if (version === undefined) continue;
      const change = decide(this.list(), version.next);
      if (change === undefined || this.#apply([change], version)) return change?.token;
    }
    throw tooManyConflicts();
  }

  /** Renews many holders with one listing and one commit. Returns their tokens, or undefined where the record is gone. */
  renew(requests: readonly RecordRequest[]): readonly (bigint | undefined)[] {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      const version = readVersion(this.folder, this.#clock);
      if (version === undefined) continue;
      const byHolder = new Map(requests.map(({ holder }) => [holder, [] as StoredRecord[]]));
      for (const record of this.list()) byHolder.get(record.holder)?.push(record);
      const changes = requests.flatMap((request) => {
        const replaced = byHolder.get(request.holder) ?? [];
        return replaced[0] === undefined ? [] : [{ request, token: replaced[0].token, replaced }];
      });
      if (changes.length === 0 || this.#apply(changes, version)) {
        return requests.map(({ holder }) => byHolder.get(holder)?.[0]?.token);
      }
      if (requests.length > 1) {
        // Split the batch after a conflict. A large batch is slow to write, so other processes could always commit
        // first.
        const half = Math.ceil(requests.length / 2);
        return [...this.renew(requests.slice(0, half)), ...this.renew(requests.slice(half))];
      }
    }
    throw tooManyConflicts();
  }

  /** Removes the matching records. Returns false if there were none. */
  release(matches: (record: LockRecord) => boolean): boolean {
    let isReleased = false;
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      const version = readVersion(this.folder, this.#clock);
      if (version === undefined) continue;
      const records = this.list().filter(matches);
      for (const { file } of records) removeRecord(file);
      isReleased ||= records.length > 0;
      // The commit makes a concurrent renewal of these records fail.
      if (records.length === 0 || version.commit()) return isReleased;
    }
    throw tooManyConflicts();
  }

  fileOf(record: LockRecord): string {
    return this.folder + path.sep + this.prefix + formatRecord(record);
  }

  /** Writes and commits the changes. On a conflict, rolls them back and returns false. */
  #apply(changes: readonly Change[], version: Version): boolean {
    const expiry = new Expiry(this.#clock);
    let uncommitted: string[] = [];
    try {
      for (const { request, token, replaced } of changes) {
        const { holder, units, ttlMs } = request;
        const { endsAtMs, clockId } = expiry.after(ttlMs);
        const record = { holder, units, token, ttlMs, endsAtMs, clockId };
        // Never reuse a file: another process may have written it in the same clock step and may still roll it back.
        while (replaced.some((old) => old.endsAtMs === record.endsAtMs)) record.endsAtMs += 1;
        const file = this.fileOf(record);
        const [source] = replaced;
        if (
          !(source === undefined
            ? create(file, contentOf(request, expiry))
            : duplicate(source.file, file))
        )
          return false;
        uncommitted.push(file);
        this.lastFile = file;
      }
      if (!version.commit()) return false;
      uncommitted = [];
      for (const { file } of changes.flatMap(({ replaced }) => replaced))
        removeRecord(file, "unknown");
      return true;
    } finally {
      for (const file of uncommitted) removeRecord(file, "unknown");
    }
  }
}

/** Returns the records whose file names start with `prefix`, and removes all expired records of the shard. */
export function readShard(folder: string, prefix: string, clock: Clock): readonly StoredRecord[] {
  const records: StoredRecord[] = [];
  let expiry: Expiry | undefined;
  for (const name of filesIn(folder)) {
    const record = parseRecord(name.slice(PREFIX_LENGTH));
    if (record === undefined) {
      if (isRemovedRecord(name)) discard(folder + path.sep + name);
      continue;
    }
    expiry ??= new Expiry(clock);
    const file = folder + path.sep + name;
    const remainingMs = expiry.remainingMs(record, file);
    if (remainingMs === 0) discardRecord(file);
    else if (name.startsWith(prefix)) records.push(Object.assign(record, { file, remainingMs }));
  }
  return records;
}

/** Returns the content of a new record's file. */
export function contentOf(
  { note = "", freeOnExit, trailer = "" }: Partial<RecordRequest>,
  expiry: Expiry,
): string {
  return `${note}\n${expiry.clockLine()}${freeOnExit ? ownerLine() : ""}${trailer}`;
}

function create(file: string, content: string): boolean {
  try {
    // With an explicit encoding, Node.js opens, writes and closes the file in one native call.
    return winsRace(() => writeFileSync(file, content, { flag: "wx", encoding: "utf8" }));
  } catch (error) {
    // A full disk leaves an empty file, which would count as a holder. A read-only disk rejects even the removal of a
    // missing file, which would hide the first error.
    if (existsSync(file)) removeRecord(file, "unknown");
    throw error;
  }
}

/** Prefers a hard link, which needs no disk space. Android, exFAT and links to other users' files require a copy. */
function duplicate(source: string, file: string): boolean {
  try {
    return winsRace(() => linkSync(source, file));
  } catch {
    // Windows also refuses to link a deleted file that is still listed. The read then fails, so no copy revives it.
    const content = readIfPresent(source);
    // A failed copy is not removed: its name may belong to another process that is renewing the same holder.
    return content !== undefined && winsRace(() => writeFileSync(file, content, { flag: "wx" }));
  }
}

export function tooManyConflicts(): Error {
  const text = `${ATTEMPTS_MAX} consecutive attempts conflicted with other processes; retry, or reduce contention on the lock folder`;
  return faultError("file", { kind: "passing", reason: "CROWD", text });
}
