import { createLocks } from "../../src/index.ts";
import {
  applyWrite,
  leaseTable,
  type RowWrite,
  type StoreConnection,
  type StoredRow,
} from "../../src/lease-table.ts";
import { DatedService } from "./dated-service.ts";

interface ClientOptions {
  /** Runs between each write and its read. */
  readonly afterWrite?: () => Promise<void>;
  /** The rows that reads return, as on a replica. Default: the table's. */
  readonly rows?: ReadonlyMap<string, StoredRow>;
}

/** A table whose writes are read back, as on MySQL, so that other clients can write in between. */
export class ReadBackTable {
  readonly #time = new DatedService();
  readonly clock = this.#time.clock;
  readonly run = this.#time.run.bind(this.#time);
  readonly rows = new Map<string, StoredRow>();
  #nowUs = 1e15;

  open(options?: ClientOptions) {
    return createLocks({ provider: this.provider(options) });
  }

  provider({ afterWrite = async () => {}, rows = this.rows }: ClientOptions = {}) {
    const connection: StoreConnection = {
      isOpen: true,
      write: async (writes: readonly RowWrite[]) => {
        this.#nowUs += 1_000;
        for (const write of writes)
          this.rows.set(write.name, applyWrite(this.rows.get(write.name), write, this.#nowUs));
        await afterWrite();
        return [];
      },
      read: async (names) => {
        this.#nowUs += 1_000;
        return names.flatMap((name) => {
          const row = rows.get(name);
          return row ? [{ name, format: row.format, body: row.body, nowUs: this.#nowUs }] : [];
        });
      },
      scan: async () => [],
      remove: async () => undefined,
      doctor: async () => [],
      close: () => undefined,
      destroy: () => undefined,
    };
    const classify = () => ({ kind: "permanent", reason: "TEST", text: "failed" }) as const;
    const store = { name: "table", schema: "", isPooled: false, readsBack: true, classify };
    return leaseTable({ ...store, connect: async () => connection }, { clock: this.clock });
  }
}
