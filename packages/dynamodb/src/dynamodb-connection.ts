import { type Finding, systemClock } from "@holdfast/core";
import type {
  ItemConnection,
  Row,
  RowFailure,
  RowPage,
  RowWrite,
} from "@holdfast/core/lease-table";
import type { CheckedOptions } from "./dynamodb-options.ts";
import { Items } from "./items.ts";
import { classifyError, RequestError, UNRECOGNIZED_CLIENT } from "./request-error.ts";
import type { Requests } from "./requests.ts";
import type { SpareConnection } from "./spare-connection.ts";
import {
  createTable,
  defectOf,
  describeTable,
  findingsOf,
  type TableDescription,
} from "./table.ts";

const RETENTION_MS = 3_600_000;
/** Lock names contain no control characters. */
const PING_NAME = "\u0001ping";

/** A set of HTTP requests that end together. Unless the client is the user's, it has its own client and sockets. */
export class DynamodbConnection implements ItemConnection {
  isOpen = true;
  readonly #requests: Requests;
  readonly #options: CheckedOptions;
  readonly #items: Items;
  readonly #spare: SpareConnection<DynamodbConnection>;
  #table: TableDescription | undefined;
  /** The first writes of several items share one creation and one check of the table. */
  #creating: Promise<void> | undefined;
  #checking: Promise<string | undefined> | undefined;

  constructor(
    requests: Requests,
    options: CheckedOptions,
    spare: SpareConnection<DynamodbConnection>,
  ) {
    this.#spare = spare;
    this.#requests = requests;
    this.#options = options;
    this.#items = new Items(requests, options.retentionMs ?? RETENTION_MS);
  }

  /** One request takes the first sample of the time, and describes the table for `checkTable`. */
  async open(): Promise<void> {
    this.#table = await describeTable(this.#requests);
    try {
      this.#requests.timeBound.nowUs();
    } catch {
      const text =
        "the endpoint's responses have no Date header; connect to DynamoDB without DAX or a proxy";
      throw new RequestError({ kind: "permanent", reason: "NO_DATE", text });
    }
  }

  write(writes: readonly RowWrite[]): Promise<readonly (Row | RowFailure)[]> {
    return Promise.all(writes.map((write) => this.#settled(write.name, this.#items.write(write))));
  }

  async read(names: readonly string[]): Promise<readonly (Row | RowFailure)[]> {
    const rows = await Promise.all(
      names.map((name) => this.#settled(name, this.#items.read(name))),
    );
    return rows.filter((row) => row !== undefined);
  }

  list(prefix: string, cursor: string | undefined): Promise<RowPage> {
    return this.#items.list(prefix, cursor);
  }

  async ping(): Promise<void> {
    await this.#items.read(PING_NAME);
  }

  createTable(): Promise<void> {
    const clock = this.#options.clock ?? systemClock;
    this.#creating ??= createTable(this.#requests, clock).finally(() => {
      this.#creating = undefined;
    });
    return this.#creating;
  }

  checkTable(): Promise<string | undefined> {
    this.#checking ??= this.#findDefect().finally(() => {
      this.#checking = undefined;
    });
    return this.#checking;
  }

  async doctor(): Promise<readonly Finding[]> {
    this.#table = await describeTable(this.#requests);
    if (this.#table !== undefined) return await findingsOf(this.#requests, this.#table);
    if (this.#options.createTable) return [];
    const what = `the table ${this.#options.table} does not exist in this region`;
    const remedy = "create it as holdfast schema prints, or set createTable=true";
    return [{ severity: "error", what, remedy }];
  }

  close(): void {
    this.#spare.keep(this);
  }

  destroy(): void {
    this.isOpen = false;
    this.#requests.destroy();
  }

  async #findDefect(): Promise<string | undefined> {
    const table = this.#table ?? (await describeTable(this.#requests));
    // The next check must see a table that has been repaired or deleted.
    this.#table = undefined;
    if (table === undefined) throw this.#requests.missingTableError();
    return defectOf(table);
  }

  async #settled<Result>(name: string, result: Promise<Result>): Promise<Result | RowFailure> {
    try {
      return await result;
    } catch (error) {
      const { kind, reason, isBusy = false, retryAfterMs } = classifyError(error);
      // A new client resolves its credentials again. The user's client is not replaced.
      const mayBeRotated = reason === UNRECOGNIZED_CLIENT && this.#options.client === undefined;
      if (kind === "permanent" || mayBeRotated) this.isOpen = false;
      // Core honors a delay that the server requested.
      return { name, error, isBusy: isBusy && retryAfterMs === undefined };
    }
  }
}
