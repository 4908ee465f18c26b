import type { Row, RowKey, RowWrite, StoreConnection } from "@holdfast/core/lease-table";
import type { Finding } from "@holdfast/core/provider";
import { findings, shapeDefect } from "./doctor.ts";
import { type Collection, type Database, type Document, isUnauthorized } from "./mongodb-client.ts";
import { NOW, writePipeline } from "./pipeline.ts";

/**
 * Overrides the client's settings. A local read is enough: every grant and renewal rests on a majority write, which also
 * commits all earlier writes to the document.
 */
const CONSISTENCY = {
  writeConcern: { w: "majority", journal: true },
  readPreference: "primary",
  readConcern: { level: "local" },
};

interface ConnectionOptions {
  /** Ends a command on the server, including its wait for a majority. Some drivers ignore `timeoutMS`. */
  readonly maxTimeMS: number;
  /** The size of the pool if the application shares it, otherwise infinity. */
  readonly poolSize: number;
  /** Called when the connection is destroyed after the server has rejected its user. */
  onUnauthorized(): void;
}

/** One command at a time on a client's pool. The `MongoClient` owns the sockets, and finds a new primary by itself. */
export class MongodbConnection implements StoreConnection {
  readonly isOpen = true;
  readonly #database: Database;
  readonly #name: string;
  readonly #collection: Collection;
  readonly #controller = new AbortController();
  readonly #limit: Document;
  readonly #poolSize: number;
  readonly #onUnauthorized: () => void;
  #isUnauthorized = false;

  constructor(database: Database, name: string, options: ConnectionOptions) {
    const { maxTimeMS, poolSize, onUnauthorized } = options;
    this.#database = database;
    this.#name = name;
    this.#collection = database.collection(name, CONSISTENCY);
    // `timeoutMS` overrides the client's value, and frees the socket in drivers that have no `signal`.
    this.#limit = { maxTimeMS, timeoutMS: maxTimeMS + 3_000, signal: this.#controller.signal };
    this.#poolSize = poolSize;
    this.#onUnauthorized = onUnauthorized;
  }

  async write(writes: readonly RowWrite[]): Promise<readonly Row[]> {
    const updates = writes.map((write) => ({
      filter: { _id: write.name },
      update: writePipeline(write),
      upsert: true,
    }));
    const single = updates.length === 1 ? updates[0] : undefined;
    if (single === undefined) {
      await this.#collection
        .bulkWrite(
          updates.map((updateOne) => ({ updateOne })),
          { ...this.#limit, ordered: false },
        )
        .catch(this.#onError);
      return [];
    }
    const options = { ...this.#limit, upsert: true, returnDocument: "after" };
    return [
      rowOf(
        await this.#collection
          .findOneAndUpdate(single.filter, single.update, options)
          .catch(this.#onError),
      ),
    ];
  }

  async read(names: readonly string[]): Promise<readonly Row[]> {
    const pipeline = [{ $match: { _id: { $in: names } } }, { $set: { now: NOW } }];
    return (await this.#aggregate(pipeline, names.length)).map(rowOf);
  }

  async scan(from: string, limit: number): Promise<readonly RowKey[]> {
    const pipeline = [
      { $match: { _id: { $gte: from } } },
      { $sort: { _id: 1 } },
      { $limit: limit },
      { $project: { idle: { $subtract: [NOW, "$free_at"] } } },
    ];
    const documents = await this.#aggregate(pipeline, limit);
    return documents.map(({ _id, idle }) => ({ name: String(_id), idleUs: Number(idle) }));
  }

  async remove(names: readonly string[], idleUs: number): Promise<void> {
    const $expr = { $lt: ["$free_at", { $subtract: [NOW, idleUs] }] };
    await this.#collection.deleteMany({ _id: { $in: names }, $expr }, this.#limit);
  }

  checkTable(): Promise<string | undefined> {
    return shapeDefect(this.#name, this.#command);
  }

  doctor(): Promise<readonly Finding[]> {
    return findings(this.#name, this.#command, this.#poolSize);
  }

  close(): void {
    // An idle connection has no socket.
  }

  /** Aborting a command closes its socket, or removes it from the pool's queue. */
  destroy(): void {
    this.#controller.abort();
    if (this.#isUnauthorized) this.#onUnauthorized();
  }

  readonly #command = (command: object): Promise<Document> =>
    this.#database.command({ ...command, maxTimeMS: this.#limit["maxTimeMS"] }, this.#limit);

  readonly #onError = (error: unknown): never => {
    this.#isUnauthorized = isUnauthorized(error);
    throw error;
  };

  /** The batch has room for all results, which avoids a second round trip. */
  #aggregate(pipeline: readonly object[], countMax: number): Promise<readonly Document[]> {
    return this.#collection
      .aggregate(pipeline, { ...this.#limit, batchSize: countMax + 1 })
      .toArray()
      .catch(this.#onError);
  }
}

function rowOf({ _id, format, body, stamp, now = stamp }: Document): Row {
  return { name: String(_id), format: Number(format), body: String(body), nowUs: Number(now) };
}
