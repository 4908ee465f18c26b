import { systemClock } from "@holdfast/core";
import {
  type ItemConnection,
  type LeaseStore,
  type LeaseTableProvider,
  leaseTable,
  type StoreLimits,
  TimeBound,
} from "@holdfast/core/lease-table";
import { addressInUrl } from "@holdfast/core/provider";
import { CredentialSource } from "./credential-source.ts";
import { loadDriver } from "./dynamodb-client.ts";
import { DynamodbConnection } from "./dynamodb-connection.ts";
import { checkedOptions, type DynamodbOptions } from "./dynamodb-options.ts";
import { classifyError } from "./request-error.ts";
import { Requests } from "./requests.ts";
import { SpareConnection } from "./spare-connection.ts";
import { schemaOf } from "./table.ts";

const LIMITS: StoreLimits = {
  // Every poll is billed.
  pollIntervalsMs: [25, 75, 150, 300, 600],
  // With the longest descriptions and a full queue, the item stays well below 400 KB.
  holderCountMax: 250,
};

/**
 * Creates a provider that stores leases in a DynamoDB table, one item per lock name. It never reads the client's wall
 * clock. It connects on first use.
 *
 * @example
 * ```ts
 * const locks = createLocks({ provider: dynamodb({ table: "holdfast_locks", region: "eu-west-1" }) });
 * ```
 * @throws `TypeError` or `RangeError` if an option is invalid.
 */
export function dynamodb(options: DynamodbOptions = {}): LeaseTableProvider {
  const checked = checkedOptions(options);
  const timeBound = new TimeBound({ ...checked, name: "dynamodb" });
  const credentials = new CredentialSource();
  const server = { address: checked.endpoint && addressInUrl(checked.endpoint), isFailing: false };
  const spare = new SpareConnection<DynamodbConnection>(checked.clock ?? systemClock);
  const store: LeaseStore<ItemConnection> = {
    name: "dynamodb",
    get address() {
      return server.address;
    },
    schema: schemaOf(checked),
    isPooled: false,
    connectsOnDemand: true,
    // Twice as many overdue requests still leave some of the SDK's 50 sockets to the application.
    concurrency: 16,
    timeBound,
    limits: LIMITS,
    classify: classifyError,
    close: async () => spare.close(),
    async connect(signal) {
      const kept = spare.take();
      if (kept !== undefined) return kept;
      const driver = await loadDriver();
      signal.throwIfAborted();
      const requests = new Requests(driver, checked, { timeBound, credentials, server });
      const connection = new DynamodbConnection(requests, checked, spare);
      const destroy = (): void => connection.destroy();
      signal.addEventListener("abort", destroy);
      try {
        await connection.open();
        return connection;
      } catch (error) {
        destroy();
        throw error;
      } finally {
        signal.removeEventListener("abort", destroy);
      }
    },
  };
  return leaseTable(store, checked);
}
