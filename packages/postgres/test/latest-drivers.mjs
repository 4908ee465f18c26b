// The `latest` check runs this program in a project that has `holdfast` and the latest drivers. The lease table reads
// the transaction status from a private event of pg. If that changes, a rollback can undo a grant without an error.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createLocks } from "holdfast";
import { postgresTable } from "holdfast/postgres";
import pg from "pg";

const { postgresUrl } = JSON.parse(process.argv[2]);

test("a lock is committed although a pooled pg connection is inside a transaction", async (context) => {
  const other = createLocks({ provider: postgresTable({ url: postgresUrl }) });
  context.after(() => other.close());
  await other.using("creates-the-table", () => undefined);

  const pool = new pg.Pool({ connectionString: postgresUrl });
  const locks = createLocks({ provider: postgresTable({ pool }) });
  context.after(() => locks.close().finally(() => pool.end()));
  await pool.query("BEGIN");
  const { held } = await locks.using("job", () => other.inspect("job"));
  assert.ok(held, "the lock was written inside the open transaction");
});
