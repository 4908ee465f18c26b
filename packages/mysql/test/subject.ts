import type { TableSubject } from "@holdfast/table-tests";
import {
  createCertificate,
  type MysqlServer,
  type ServerKind,
  startMysql,
} from "@holdfast/test-servers";
import { createConnection } from "mysql2/promise";
import { mysql } from "../src/index.ts";

const COUNT =
  "SHOW GLOBAL STATUS WHERE Variable_name REGEXP '^Com_(insert|update|delete|select|do|set_option)$'";
const BLOCKED = "SELECT id FROM information_schema.processlist WHERE info LIKE 'INSERT%'";

export interface MysqlSubject extends TableSubject {
  readonly server: MysqlServer;
  readonly ca: string;
}

export async function startSubject(kind: ServerKind): Promise<MysqlSubject> {
  const certificate = await createCertificate();
  const server = await startMysql(kind, { certificate });
  return {
    name: kind.name,
    server,
    ca: certificate.certificatePem,
    address: server.address,
    childModule: new URL("conformance-child.mjs", import.meta.url).href,
    urlOf: ({ host, port }) => `${kind.name}://app@${host}:${port}/app`,
    open: (url, options) => mysql({ url, ...options }),
    async bodies(prefix) {
      const rows = await server.query("SELECT body FROM holdfast_locks WHERE name LIKE ?", [
        `${prefix}%`,
      ]);
      return rows.map(({ body }) => String(body));
    },
    setFormat: (name, format) =>
      server.query("UPDATE holdfast_locks SET format = ? WHERE name = ?", [format, name]),
    advanceStamp: (name, us) =>
      server.query("UPDATE holdfast_locks SET stamp = stamp + ? WHERE name = ?", [us, name]),
    async blockWrites() {
      const connection = await createConnection(server.url);
      await connection.query("BEGIN");
      await connection.query("SELECT name FROM holdfast_locks FOR UPDATE");
      return () => connection.end();
    },
    blockedCount: async () => (await server.query(BLOCKED)).length,
    remove: (name) =>
      server.query("DELETE FROM holdfast_locks WHERE name = COALESCE(?, name)", [name]),
    statementCount: async () =>
      (await server.query(COUNT)).reduce((sum, row) => sum + Number(row["Value"]), 0),
    stop: () => server.stop(),
  };
}
