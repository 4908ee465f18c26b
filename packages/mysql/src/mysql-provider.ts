import {
  type LeaseStore,
  type LeaseTableProvider,
  leaseTable,
  serverTimeoutMs,
} from "@holdfast/core/lease-table";
import { classifyError } from "./classify-error.ts";
import { borrowClient, openClient, unusedCount } from "./mysql-client.ts";
import { MysqlConnection } from "./mysql-connection.ts";
import { type MysqlOptions, mysqlSettings } from "./mysql-options.ts";
import { Statements } from "./statements.ts";

/**
 * Creates a provider that stores leases in a MySQL or MariaDB table, which it creates on first use.
 *
 * @example
 * ```ts
 * const locks = createLocks({ provider: mysql({ url: "mysql://app@localhost/app" }) });
 * ```
 * @throws `TypeError` or `RangeError` if an option is invalid.
 */
export function mysql(options: MysqlOptions): LeaseTableProvider {
  const { source, table, database, ...common } = mysqlSettings(options);
  const statements = new Statements(table, database);
  const abandoned = new Set<number>();
  const store: LeaseStore = {
    name: "mysql",
    schema: `${statements.create().render(String)};`,
    isPooled: "pool" in source,
    readsBack: true,
    ...("pool" in source && { unusedConnectionCount: () => unusedCount(source.pool) }),
    classify: classifyError,
    async connect(signal, timeouts) {
      const client =
        "pool" in source
          ? borrowClient(source.pool)
          : openClient(source.config, signal, serverTimeoutMs(timeouts));
      return new MysqlConnection(await client, statements, abandoned);
    },
  };
  return leaseTable(store, common);
}
