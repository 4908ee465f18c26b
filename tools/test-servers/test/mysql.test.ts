import { createConnection } from "mysql2/promise";
import { expect, onTestFinished, test } from "vitest";
import { mysqlKind, startMysql } from "../src/index.ts";

/** Each initialized entry of InnoDB's transaction pool has one such mutex. */
const POOL_SIZE = `SELECT COUNT(*) AS size FROM performance_schema.mutex_instances
  WHERE name = 'wait/synch/mutex/innodb/trx_mutex'`;

test("a new MySQL server does not extend its transaction pool in the first burst of connections", async () => {
  const server = await startMysql(mysqlKind, { settings: { "performance-schema": "1" } });
  onTestFinished(() => server.stop());
  const [before] = await server.query(POOL_SIZE);
  expect(before?.["size"]).toBeGreaterThan(0);

  for (let count = 0; count < 50; count += 1) {
    const connection = await createConnection(server.url);
    onTestFinished(() => connection.end());
    await connection.query("START TRANSACTION WITH CONSISTENT SNAPSHOT");
  }

  expect(await server.query(POOL_SIZE)).toEqual([before]);
});
