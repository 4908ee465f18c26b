import {
  checkIdentifier,
  LEASE_TABLE_KEYS,
  type LeaseTableOptions,
  withUrlOptions,
} from "@holdfast/core/lease-table";
import { checkKeys } from "@holdfast/core/provider";

/** A `MongoClient`. With Mongoose, use `mongoose.connection.getClient()`. */
export interface MongodbClient {
  connect(): Promise<unknown>;
  db(name?: string): unknown;
}

/** The options of `mongodb()`. Set either `url` or `client`. */
export interface MongodbOptions extends LeaseTableOptions {
  /** A `mongodb://` or `mongodb+srv://` connection string. Its write concern and read preference are ignored. */
  readonly url?: string | undefined;
  /**
   * Your own client, which the provider never closes. Renewals share its connection pool with your queries, so
   * `maxPoolSize` should be at least 2.
   */
  readonly client?: MongodbClient;
  /** The database that contains the collection. Default: the one in the connection string, otherwise `"test"`. */
  readonly database?: string;
  /** The name of the collection. Default: `"holdfast_locks"`. */
  readonly collection?: string;
  /** Enables TLS for `url` with these driver options, such as `ca`, `cert` and `key`. Default: as set by `url`. */
  readonly tls?: object;
}

const KEYS = ["url", "client", "database", "collection", "tls", ...LEASE_TABLE_KEYS];

/** Validates the options without connecting. Throws a `TypeError` or `RangeError`. */
export function checkedOptions(
  given: MongodbOptions,
): MongodbOptions & { readonly collection: string } {
  checkKeys(given, "mongodb(options)", KEYS);
  const options = withUrlOptions(given, ["database", "collection", "prefix"]);
  const { database, collection = "holdfast_locks" } = options;
  checkIdentifier(collection, "collection");
  if (/\$|^system\./.test(collection)) {
    throw new RangeError('collection must not contain "$" or begin with "system."');
  }
  if (database !== undefined) checkIdentifier(database, "database");
  if (/[/\\. "$]/.test(database ?? "")) {
    throw new RangeError('database must not contain a space or any of / \\ . " $');
  }
  checkSource(options);
  return { ...options, collection };
}

function checkSource({ url, client, tls }: MongodbOptions): void {
  if ((url === undefined) === (client === undefined)) {
    const problem = url === undefined ? "both are undefined" : "not both";
    throw new TypeError(`mongodb() requires either url or client, but ${problem}`);
  }
  if (url === undefined) {
    if (typeof client?.db !== "function") {
      if (client instanceof Promise) throw new TypeError("client is a promise; await it");
      throw new TypeError("client must be a MongoClient");
    }
    if (tls !== undefined)
      throw new TypeError("tls applies only to url; configure the client instead");
  } else if (!/^mongodb(\+srv)?:\/\/[^/]/.test(url)) {
    throw new TypeError("url must begin with mongodb:// or mongodb+srv://, followed by a host");
  }
}
