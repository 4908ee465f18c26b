/**
 * A lease table in one SQLite file, for the processes of one host. Node.js runs it without a build.
 * The manual's "Writing a backend" shows how to test and configure it.
 */
import { isAbsolute } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { fileURLToPath } from "node:url";
import type { Finding, HoldfastBackend } from "holdfast";
import {
  applyWrite,
  LEASE_TABLE_KEYS,
  type LeaseStore,
  type LeaseTableOptions,
  type LeaseTableProvider,
  leaseTable,
  type Row,
  type RowKey,
  type RowWrite,
  type StoreConnection,
  type StoredRow,
  type StoreFault,
} from "holdfast/lease-table";
import { checkKeys, redactedMessage } from "holdfast/provider";

/** The default collation compares names byte by byte, as a store must. */
const SCHEMA = `CREATE TABLE IF NOT EXISTS holdfast_locks (
  name TEXT PRIMARY KEY,
  format INTEGER NOT NULL,
  stamp INTEGER NOT NULL,
  free_at INTEGER NOT NULL,
  body TEXT NOT NULL
) WITHOUT ROWID;`;

/** How long a statement waits for another writer. The wait blocks the event loop. */
const BUSY_TIMEOUT_MS = 200;
/** SQLITE_BUSY and SQLITE_LOCKED. */
const BUSY_CODES = [5, 6];
/** SQLITE_PERM, SQLITE_READONLY, SQLITE_CANTOPEN and SQLITE_NOTADB. */
const PERMANENT_CODES = [3, 8, 14, 26];

class SqliteConnection implements StoreConnection {
  readonly #db: DatabaseSync;

  constructor(path: string) {
    this.#db = new DatabaseSync(path, { timeout: BUSY_TIMEOUT_MS });
    try {
      // Without FULL, a power failure could undo a grant that was already reported.
      this.#db.exec("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL");
    } catch (error) {
      this.close();
      throw error;
    }
  }

  get isOpen(): boolean {
    return this.#db.isOpen;
  }

  async write(writes: readonly RowWrite[]): Promise<Row[]> {
    const replace = this.#db.prepare("REPLACE INTO holdfast_locks VALUES (?, ?, ?, ?, ?)");
    // IMMEDIATE excludes other writers before the rows and the time are read.
    this.#db.exec("BEGIN IMMEDIATE");
    try {
      const createsRow = writes.some(({ name }) => this.#get(name) === undefined);
      const nowUs = createsRow ? this.#nextTickUs() : this.#nowUs();
      const rows = writes.map((write) => {
        const { name } = write;
        const { format, stamp, freeAt, body } = applyWrite(this.#get(name), write, nowUs);
        replace.run(name, format, stamp, freeAt, body);
        return { name, format, body, nowUs };
      });
      this.#db.exec("COMMIT");
      return rows;
    } finally {
      if (this.#db.isTransaction) this.#db.exec("ROLLBACK");
    }
  }

  async read(names: readonly string[]): Promise<Row[]> {
    const nowUs = this.#nowUs();
    return names.flatMap((name) => {
      const row = this.#get(name);
      return row === undefined ? [] : [{ name, format: row.format, body: row.body, nowUs }];
    });
  }

  async scan(from: string, limit: number): Promise<RowKey[]> {
    const nowUs = this.#nowUs();
    return this.#db
      .prepare("SELECT name, free_at FROM holdfast_locks WHERE name >= ? ORDER BY name LIMIT ?")
      .all(from, limit)
      .map((row) => ({ name: String(row["name"]), idleUs: nowUs - Number(row["free_at"]) }));
  }

  /** The statement checks `free_at` again, because a process may have acquired the lock since the scan. */
  async remove(names: readonly string[], idleUs: number): Promise<void> {
    const sql =
      "DELETE FROM holdfast_locks WHERE name IN (SELECT value FROM json_each(?)) AND free_at < ?";
    this.#db.prepare(sql).run(JSON.stringify(names), this.#nowUs() - idleUs);
  }

  async createTable(): Promise<void> {
    this.#db.exec(SCHEMA);
  }

  /** The constructor sets every setting that safety depends on. */
  async doctor(): Promise<Finding[]> {
    return [];
  }

  close(): void {
    if (this.#db.isOpen) this.#db.close();
  }

  destroy(): void {
    this.close();
  }

  #get(name: string): StoredRow | undefined {
    const sql = "SELECT format, stamp, free_at AS freeAt, body FROM holdfast_locks WHERE name = ?";
    return this.#db.prepare(sql).get(name) as StoredRow | undefined;
  }

  /** All clients must judge expiry by one clock, so the time comes from the database instead of `Date.now()`. */
  #nowUs(): number {
    const row = this.#db.prepare("SELECT round(unixepoch('subsec') * 1000) AS ms").get();
    return Number(row?.["ms"]) * 1_000;
  }

  /**
   * Blocks until SQLite's clock reaches its next millisecond. A new row takes its fencing token from the clock, and must
   * not repeat the token of a row that was written and deleted in the current millisecond.
   */
  #nextTickUs(): number {
    const startUs = this.#nowUs();
    let nowUs = startUs;
    while (nowUs === startUs) nowUs = this.#nowUs();
    return nowUs;
  }
}

function classify(error: unknown): StoreFault {
  // The low byte of an extended result code is the primary code.
  const code = ((error as { errcode?: number }).errcode ?? 0) & 0xff;
  const fault = { reason: `SQLITE_${code}`, text: redactedMessage(error) };
  if (fault.text.includes("no such table")) {
    return { ...fault, kind: "permanent", recovery: "create-table" };
  }
  if (BUSY_CODES.includes(code)) return { ...fault, kind: "passing", recovery: "retry" };
  // After any other error, such as a failed disk write, the commit may have taken effect.
  return { ...fault, kind: PERMANENT_CODES.includes(code) ? "permanent" : "unknown" };
}

export interface SqliteOptions extends LeaseTableOptions {
  /** The absolute path of the database, on a local disk. The file is created on first use; its folder must exist. */
  readonly path: string;
}

/**
 * Creates a provider that opens the database on first use.
 *
 * @example
 * const locks = createLocks({ provider: sqlite({ path: "/var/tmp/locks.db" }) });
 * @throws `TypeError` or `RangeError` if an option is invalid.
 */
export function sqlite(options: SqliteOptions): LeaseTableProvider {
  checkKeys(options, "sqlite(options)", ["path", ...LEASE_TABLE_KEYS]);
  const { path, ...tableOptions } = options;
  if (!isAbsolute(path)) {
    throw new TypeError(
      "path must be absolute, or each working directory would have its own locks",
    );
  }
  const store: LeaseStore = {
    name: "sqlite",
    schema: SCHEMA,
    isPooled: false,
    connect: async () => new SqliteConnection(path),
    classify,
  };
  return leaseTable(store, tableOptions);
}

/** Implements URLs such as `sqlite:///var/tmp/locks.db?prefix=shop/`. */
export const holdfastBackend: HoldfastBackend = {
  options: {
    prefix: { type: "string" },
    commandTimeoutMs: { type: "integer", minimum: 10, maximum: 60_000 },
  },
  create({ url, options, clock, random }) {
    const location = url.slice(url.indexOf(":") + 1);
    if (!location.startsWith("///")) {
      throw new TypeError("expected an absolute path, as in sqlite:///var/tmp/locks.db");
    }
    return sqlite({ ...options, path: fileURLToPath(`file:${location}`), clock, random });
  },
};
