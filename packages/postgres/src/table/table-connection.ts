import type { EventEmitter } from "node:events";
import type { Row, RowKey, RowWrite, StoreConnection } from "@holdfast/core/lease-table";
import type { Finding } from "@holdfast/core/provider";
import { doctorSql, tableFindings } from "./table-doctor.ts";
import { IS_PUBLISHED, SHAPE_SQL, shapeDefect } from "./table-shape.ts";
import { RUNNING_SQL, type TableSql, WRITE_PARAMETERS } from "./table-sql.ts";

type TextRow = Readonly<Record<string, string>>;

/** The members of `pg.Client` that the lease table uses. Only a pooled client has `release`. */
export interface TableClient extends EventEmitter {
  readonly connection: EventEmitter & {
    readonly stream: { destroy(): unknown; unref?(): unknown };
  };
  connect(): Promise<unknown>;
  query(config: object): Promise<{ readonly rows: readonly TextRow[] }>;
  end(): Promise<unknown>;
  release?(destroy?: boolean): void;
}

/** Bypasses the application's type parsers. */
const AS_TEXT = { getTypeParser: () => String };
/** `IF NOT EXISTS` fails with one of these if another session creates the table at the same time. */
const ALREADY_CREATED = ["23505", "42P07", "42710"];
/** A younger statement probably belongs to another process, and is not blocked. */
const AGE_MS_MIN = 250;

export class TableConnection implements StoreConnection {
  isOpen = true;
  readonly #client: TableClient;
  readonly #sql: TableSql;
  readonly #preparedName: string | undefined;
  #isInTransaction = false;
  #isUnreplicated = false;

  constructor(client: TableClient, sql: TableSql, preparedName: string | undefined) {
    this.#client = client;
    this.#sql = sql;
    this.#preparedName = preparedName;
    client.on("error", this.#onError).on("notice", this.#onNotice);
    client.connection.prependListener("readyForQuery", this.#onReady);
  }

  async write(writes: readonly RowWrite[]): Promise<readonly Row[]> {
    const columns = WRITE_PARAMETERS.map(([field]) => writes.map((write) => write[field]));
    const rows =
      writes.length === 1
        ? await this.#query(this.#sql.writeOne, columns.flat(), this.#preparedName)
        : await this.#query(this.#sql.writeMany, columns);
    return rows.map(rowOf);
  }

  async read(names: readonly string[]): Promise<readonly Row[]> {
    return (await this.#query(this.#sql.read, [names])).map(rowOf);
  }

  async scan(from: string, limit: number): Promise<readonly RowKey[]> {
    const rows = await this.#query(this.#sql.scan, [from, limit]);
    return rows.map(({ name = "", idle }) => ({ name, idleUs: Number(idle) }));
  }

  async remove(names: readonly string[], idleUs: number): Promise<void> {
    await this.#query(this.#sql.remove, [names, idleUs]);
  }

  async createTable(): Promise<void> {
    // PostgreSQL does not replicate DDL, so the first write to a new published table would stop every subscription.
    const check = `SELECT WHERE ${IS_PUBLISHED} AND to_regclass($1::text) IS NULL`;
    if ((await this.#query(check, [this.#sql.table])).length > 0) throw codedError("PUBLISHED");
    try {
      await this.#query(this.#sql.create, []);
    } catch (error) {
      if (!ALREADY_CREATED.includes(Object(error).code)) throw error;
    }
  }

  async checkTable(): Promise<string | undefined> {
    return shapeDefect(await this.#query(SHAPE_SQL, [this.#sql.table]));
  }

  /**
   * A pooler hides the process ID, so this finds statements by their text and age. A cancel request is not an
   * alternative: one that times out can crash PgBouncer 1.18.
   */
  async hasAbandonedStatement(ageMs: number): Promise<boolean> {
    const { writeOne, writeMany, read, scan, remove, create } = this.#sql;
    const values = [[writeOne, writeMany, read, scan, remove, create], Math.max(ageMs, AGE_MS_MIN)];
    try {
      return (await this.#query(RUNNING_SQL, values)).length > 0;
    } catch (error) {
      // The role may be denied access to the view.
      if (Object(error).severity === "ERROR") return false;
      throw error;
    }
  }

  async doctor(): Promise<readonly Finding[]> {
    const [facts = {}] = await this.#query(doctorSql(), [this.#sql.table]);
    return tableFindings(facts);
  }

  close(): void {
    const client = this.#client;
    if (client.release === undefined) {
      // An unresponsive server must not keep the process alive.
      client.connection.stream.unref?.();
      client.end().catch(() => undefined);
      return;
    }
    client.off("error", this.#onError).off("notice", this.#onNotice);
    client.connection.off("readyForQuery", this.#onReady);
    client.release();
  }

  destroy(): void {
    this.#client.release?.(true);
    this.#client.connection.stream.destroy();
  }

  async #query(
    text: string,
    values: readonly unknown[],
    name?: string,
  ): Promise<readonly TextRow[]> {
    try {
      const { rows } = await this.#client.query({ text, values, name, types: AS_TEXT });
      // The client was returned to the pool inside a transaction, whose rollback would undo a grant.
      if (this.#isInTransaction) throw codedError("IN_TRANSACTION");
      if (this.#isUnreplicated) throw codedError("NOT_REPLICATED");
      return rows;
    } catch (error) {
      if (this.#isInTransaction || Object(error).code === "25P02") this.isOpen = false;
      throw error;
    }
  }

  readonly #onError = (): void => {
    this.isOpen = false;
  };

  readonly #onReady = ({ status }: { readonly status: string }): void => {
    this.#isInTransaction = status !== "I";
  };

  /** If the wait for a standby is cancelled, the server sends a warning and then reports success. */
  readonly #onNotice = ({ routine }: { readonly routine?: string }): void => {
    if (routine === "SyncRepWaitForLSN") this.#isUnreplicated = true;
  };
}

function rowOf({ name = "", format, body = "", now }: TextRow): Row {
  return { name, format: Number(format), body, nowUs: Number(now) };
}

function codedError(code: string): Error {
  return Object.assign(new Error(code), { code });
}
