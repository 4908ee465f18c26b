import { startPostgres, until } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { providerOf, request, take } from "./requests.ts";

test("G-04 WAL padding is written in small messages, once after a crash, and only when a token is needed", async (context) => {
  await using server = await startPostgres({ settings: { wal_level: "logical" } });
  const statistics = await server.query("SELECT FROM pg_views WHERE viewname = 'pg_stat_wal'");
  if (statistics.length === 0) context.skip("needs PostgreSQL 14");
  await server.kill();
  await server.restart({ keepData: true });
  await server.query("CREATE PUBLICATION cdc");
  await server.query("SELECT pg_create_logical_replication_slot('cdc', 'pgoutput')");
  const messageSizes = async (): Promise<number[]> => {
    // Also flushes the WAL, so that every message is decoded.
    await server.query("CHECKPOINT");
    const rows = await server.query(
      `SELECT length(data) AS size FROM pg_logical_slot_get_binary_changes('cdc', NULL, NULL, 'proto_version', '1',
        'publication_names', 'cdc', 'messages', 'true') WHERE get_byte(data, 0) = ascii('M')`,
    );
    return rows.map(({ size }) => Number(size));
  };
  const options = { commandTimeoutMs: 10_000 };

  await using provider = providerOf(server, options);
  await using unfenced = providerOf(server, { ...options, fencing: false });
  await Promise.all([provider.inspect("a"), provider.ping(), provider.doctor()]);
  await take(unfenced, request("unfenced"));
  expect(await messageSizes()).toEqual([]);

  await take(provider, request("a"));
  const sizes = await messageSizes();
  expect(sizes.length).toBeGreaterThan(64);
  expect(Math.max(...sizes)).toBeLessThan(8_300);

  await provider[Symbol.asyncDispose]();
  await until("the statistics include the padding", async () => {
    return (await server.query("SELECT FROM pg_stat_wal WHERE wal_bytes >= 1048576")).length > 0;
  });
  await using next = providerOf(server, options);
  await take(next, request("b"));
  expect(await messageSizes()).toHaveLength(1);
});
