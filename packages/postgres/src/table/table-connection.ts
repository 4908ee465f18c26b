import type { Row, RowKey, RowWrite, StoreConnection } from "@holdfast/core/lease-table";
import type { Finding } from "@holdfast/core/provider";
import { isStatementError } from "../protocol/severity.ts";
import { doctorSql, tableFindings } from "./table-doctor.ts";
import { codedError, type TableSession, type TextRow } from "./table-session.ts";
import { IS_PUBLISHED, SHAPE_SQL, shapeDefect } from "./table-shape.ts";
import { RUNNING_SQL, type TableSql, WRITE_PARAMETERS } from "./table-sql.ts";

/** `IF NOT EXISTS` fails with one of these if another session creates the table at the same time. */
const ALREADY_CREATED = ["23505", "42P07", "42710"];
/** A younger statement probably belongs to another process, and is not blocked. */
const AGE_MS_MIN = 250;
/**
 * A prepared statement is missing, already exists, or predates a change of a column's type or collation. The server
 * reports each of these before it executes the statement.
 */
const UNUSABLE_STATEMENT = ["26000", "42P05", "0A000"];

/** How a connection prepares its write of one row. */
export interface PreparedWrite {
  readonly name: string;
  /** True if `prepare` is not set. If the statement becomes unusable, the connection continues without it. */
  readonly isOptional: boolean;
}

export class TableConnection implements StoreConnection {
  readonly #session: TableSession;
  readonly #sql: TableSql;
  #prepared: PreparedWrite | undefined;

  constructor(session: TableSession, sql: TableSql, prepared: PreparedWrite | undefined) {
    this.#session = session;
    this.#sql = sql;
    this.#prepared = prepared;
  }

  get isOpen(): boolean {
    return this.#session.isOpen;
  }

  async write(writes: readonly RowWrite[]): Promise<readonly Row[]> {
    const columns = WRITE_PARAMETERS.map(([field]) => writes.map((write) => write[field]));
    const rows =
      writes.length === 1
        ? await this.#writeOne(columns.flat())
        : await this.#session.query(this.#sql.writeMany, columns);
    return rows.map(rowOf);
  }

  async #writeOne(values: readonly unknown[]): Promise<readonly TextRow[]> {
    try {
      return await this.#session.query(this.#sql.writeOne, values, this.#prepared?.name);
    } catch (error) {
      const isUnusable = UNUSABLE_STATEMENT.includes(Object(error).code);
      if (!isUnusable || !this.#prepared?.isOptional) throw error;
      this.#prepared = undefined;
      throw codedError("UNUSABLE_STATEMENT");
    }
  }

  async read(names: readonly string[], isAfterWrite: boolean): Promise<readonly Row[]> {
    const { read, readLatest } = this.#sql;
    return (await this.#session.query(isAfterWrite ? readLatest : read, [names])).map(rowOf);
  }

  async scan(from: string, limit: number): Promise<readonly RowKey[]> {
    const rows = await this.#session.query(this.#sql.scan, [from, limit]);
    return rows.map(({ name = "", idle }) => ({ name, idleUs: Number(idle) }));
  }

  async remove(names: readonly string[], idleUs: number): Promise<void> {
    await this.#session.query(this.#sql.remove, [names, idleUs]);
  }

  async createTable(): Promise<void> {
    // PostgreSQL does not replicate DDL, so the first write to a new published table would stop every subscription.
    const check = `SELECT 1 AS found WHERE ${IS_PUBLISHED} AND to_regclass($1::text) IS NULL`;
    if ((await this.#session.query(check, [this.#sql.table])).length > 0)
      throw codedError("PUBLISHED");
    try {
      await this.#session.query(this.#sql.create, []);
    } catch (error) {
      if (!ALREADY_CREATED.includes(Object(error).code)) throw error;
    }
  }

  async checkTable(): Promise<string | undefined> {
    return shapeDefect(await this.#session.query(SHAPE_SQL, [this.#sql.table]));
  }

  /**
   * A pooler hides the process ID, so this finds statements by their text and age. A cancel request is not an
   * alternative: one that times out can crash PgBouncer 1.18.
   */
  async hasAbandonedStatement(ageMs: number): Promise<boolean> {
    const { writeOne, writeMany, read, scan, remove, create } = this.#sql;
    const values = [[writeOne, writeMany, read, scan, remove, create], Math.max(ageMs, AGE_MS_MIN)];
    try {
      return (await this.#session.query(RUNNING_SQL, values)).length > 0;
    } catch (error) {
      // The role may be denied access to the view.
      if (isStatementError(error)) return false;
      throw error;
    }
  }

  async doctor(): Promise<readonly Finding[]> {
    const [facts = {}] = await this.#session.query(doctorSql(), [this.#sql.table]);
    return [...tableFindings(facts), ...(this.#session.findings ?? [])];
  }

  close(): void {
    this.#session.close();
  }

  destroy(): void {
    this.#session.destroy();
  }
}

function rowOf({ name = "", format, body = "", now }: TextRow): Row {
  return { name, format: Number(format), body, nowUs: Number(now) };
}
