import type { Row, RowKey, RowWrite, StoreConnection } from "@holdfast/core/lease-table";
import type { Finding } from "@holdfast/core/provider";
import { findings, type TextRow } from "./doctor.ts";
import { ignoreRejection, isRejection, type MysqlClient, promised } from "./mysql-client.ts";
import { type Sql, sql } from "./sql.ts";
import { type OkPacket, type Statements, writtenRows } from "./statements.ts";
import { shapeDefect } from "./table-shape.ts";

const STATUS_IN_TRANSACTION = 1;
const STATUS_AUTOCOMMIT = 2;
/** The state of a thread that executes an upsert or waits for one of its rows. It has not begun to commit. */
const UPSERT_STATE = "update";
/** Overrides the result options of a user-supplied pool. */
const QUERY_OPTIONS = {
  namedPlaceholders: false,
  nestTables: false,
  rowsAsArray: false,
  typeCast: (field: { buffer(): Buffer | null }) => field.buffer()?.toString(),
};

/** Clients whose server was writable. A pooled client is checked once, not each time it is borrowed. */
const writableClients = new WeakSet<MysqlClient>();

export class MysqlConnection implements StoreConnection {
  isOpen = true;
  readonly #client: MysqlClient;
  readonly #statements: Statements;
  readonly #abandoned: Set<number>;
  #isAutocommitConfirmed: boolean;
  /** True from sending a statement until the server's response. */
  #isRunning = false;

  /** `abandoned` holds the threads of the provider's earlier connections that may still run a statement. */
  constructor(client: MysqlClient, statements: Statements, abandoned: Set<number>) {
    this.#abandoned = abandoned;
    this.#client = client;
    this.#statements = statements;
    this.#isAutocommitConfirmed = client.release === undefined;
    client.on("error", this.#onEnd).on("end", this.#onEnd);
  }

  async write(writes: readonly RowWrite[]): Promise<readonly Row[]> {
    if (!writableClients.has(this.#client)) await this.#checkWritable();
    const statement = this.#statements.write(writes);
    const single = writes.length === 1 ? writes[0] : undefined;
    const response = (await (single
      ? this.#execute(statement)
      : this.#send(statement))) as OkPacket;
    this.#checkAutocommit(response);
    return single ? writtenRows(single, response) : [];
  }

  async read(names: readonly string[], isAfterWrite: boolean): Promise<readonly Row[]> {
    // A replica may lag, and it lets an administrator run `FOR UPDATE`.
    if (isAfterWrite && !writableClients.has(this.#client)) await this.#checkWritable();
    const rows = await this.#query(this.#statements.read(names, isAfterWrite));
    return rows.map(({ name = "", format, body = "", now }) => ({
      name,
      format: Number(format),
      body,
      nowUs: Number(now),
    }));
  }

  async scan(from: string, limit: number): Promise<readonly RowKey[]> {
    const rows = await this.#query(this.#statements.scan(from, limit));
    return rows.map(({ name = "", idle }) => ({ name, idleUs: Number(idle) }));
  }

  async remove(names: readonly string[], idleUs: number): Promise<void> {
    await this.#query(this.#statements.remove(names, idleUs));
  }

  async createTable(): Promise<void> {
    await this.#query(this.#statements.create());
  }

  async checkTable(): Promise<string | undefined> {
    const columns = await this.#query(this.#statements.columns());
    return shapeDefect(columns, await this.#query(this.#statements.keyParts()));
  }

  async hasAbandonedStatement(): Promise<boolean> {
    const threadIds = [...this.#abandoned];
    if (threadIds.length === 0) return false;
    const rows = await this.#send(this.#statements.running(threadIds)).catch(ignoreRejection);
    const running: readonly TextRow[] = Array.isArray(rows) ? rows : [];
    // A pooled session waits 50 seconds for a row by default, and one locked row must not stop all other locks.
    for (const { id, state } of running) {
      if (state?.toLowerCase() !== UPSERT_STATE) continue;
      await this.#send(this.#statements.cancel(Number(id))).catch(ignoreRejection);
    }
    if (running.length > 0) return true;
    for (const id of threadIds) this.#abandoned.delete(id);
    return false;
  }

  doctor(): Promise<readonly Finding[]> {
    return findings(this.#statements, (statement) => this.#query(statement));
  }

  close(): void {
    const client = this.#client;
    client.off("error", this.#onEnd).off("end", this.#onEnd);
    if (client.release !== undefined) {
      client.release();
      return;
    }
    // An unresponsive server must not keep the process alive.
    client.stream.unref?.();
    client.end();
  }

  destroy(): void {
    if (this.#isRunning) this.#abandoned.add(this.#client.threadId);
    this.#client.destroy();
    this.#client.stream.destroy();
  }

  /** `read_only` does not stop administrators, who would otherwise take locks on a replica. */
  async #checkWritable(): Promise<void> {
    const [row] = await this.#query(sql`SELECT @@global.read_only AS mode FOR UPDATE`);
    if (row?.["mode"] !== "0" && row?.["mode"] !== "OFF") throw codedError("READ_ONLY");
    writableClients.add(this.#client);
  }

  /** If the client was returned to the pool inside a transaction, a later rollback would undo the grant. */
  #checkAutocommit({ serverStatus }: OkPacket): void {
    if ((serverStatus & (STATUS_IN_TRANSACTION | STATUS_AUTOCOMMIT)) !== STATUS_AUTOCOMMIT) {
      this.isOpen = false;
      throw codedError("IN_TRANSACTION");
    }
    this.#isAutocommitConfirmed = true;
  }

  async #query(statement: Sql): Promise<readonly TextRow[]> {
    // Inside an abandoned transaction, a read would be stale and CREATE TABLE would commit the transaction.
    if (!this.#isAutocommitConfirmed)
      this.#checkAutocommit((await this.#send(sql`DO 0`)) as OkPacket);
    return (await this.#send(statement)) as readonly TextRow[];
  }

  /**
   * Runs a statement unprepared, with escaped parameters. Preparing a statement for every list length would exceed the
   * server's limit on prepared statements.
   */
  #send(statement: Sql): Promise<unknown> {
    const text = statement.render((parameter) => this.#client.escape(parameter));
    return this.#call((done) => this.#client.query({ ...QUERY_OPTIONS, sql: text }, done));
  }

  #execute(statement: Sql): Promise<unknown> {
    const values: unknown[] = [];
    const text = statement.render((parameter) => {
      values.push(parameter);
      return "?";
    });
    return this.#call((done) =>
      this.#client.execute({ ...QUERY_OPTIONS, sql: text }, values, done),
    );
  }

  #call(send: (done: (error: unknown, result: unknown) => void) => void): Promise<unknown> {
    this.#isRunning = true;
    return promised((done) =>
      send((error, result) => {
        this.#isRunning = Boolean(error) && !isRejection(error);
        done(error, result);
      }),
    );
  }

  readonly #onEnd = (): void => {
    this.isOpen = false;
  };
}

function codedError(code: string): Error {
  return Object.assign(new Error(code), { code });
}
