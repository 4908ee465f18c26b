import { realpathSync } from "node:fs";
import { basename } from "node:path";
import type { Connection } from "mysql2/promise";
import type { Certificate } from "../harness/certificate.ts";
import type { ServerAddress } from "../harness/launch-plan.ts";
import { launchServer } from "../harness/launch-server.ts";
import { ServerHandle } from "../harness/server-handle.ts";
import type { ServerKind } from "../harness/server-kind.ts";

export const mariadbKind: ServerKind = {
  name: "mariadb",
  binary: "mariadbd",
  folders: () => ["/usr/sbin"],
  debianPackages: ["mariadb-server-core", "mariadb-client-core"],
  image: "mariadb:10.11",
};

export const mysqlKind: ServerKind = {
  name: "mysql",
  binary: "mysqld",
  // MariaDB installs a link named mysqld.
  accepts: (path) => basename(realpathSync(path)) !== mariadbKind.binary,
  condaPackages: ["mysql-server"],
  image: "mysql:9",
};

interface MysqlOptions {
  /** Server options without the leading dashes. By default, commits survive a killed server but not a power failure. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Enables TLS. The certificate is also the authority for client certificates. */
  readonly certificate?: Certificate;
}

type Rows = readonly Readonly<Record<string, unknown>>[];

/**
 * Initializes the data directory on the first start, then runs the server with the same pid. MariaDB's directory is
 * copied from a cache, because creating it takes most of the startup time. MySQL's contains a unique server ID.
 */
const START = `
set -eu
program=$1 data=$2 cache=$3
shift 3
mkdir -p "$data/tmp"
common() {
  "$@" --user="$(id -un)" --datadir="$data/db" --tmpdir="$data/tmp" --innodb-flush-log-at-trx-commit=2 \\
    --loose-innodb-log-file-size=16M --loose-innodb-redo-log-capacity=16M
}
install_mariadb() {
  template=$cache/$({ "$program" --version; id -un; cat "$0"; } | cksum | tr " " -).tar
  if [ -r "$template" ]; then
    tar -xpf "$template" -C "$data"
  else
    common mariadb-install-db --no-defaults --skip-test-db --skip-name-resolve
    { mkdir -p "$cache" && part=$(mktemp "$template.XXXXXX") && tar -cf "$part" -C "$data" db &&
      mv "$part" "$template"; } || true
  fi
}
if ! [ -d "$data/db/mysql" ]; then
  case $program in
    *mariadbd) install_mariadb ;;
    *) common "$program" --no-defaults --initialize-insecure ;;
  esac
fi
exec "$program" --no-defaults --user="$(id -un)" --datadir="$data/db" --tmpdir="$data/tmp" --socket=socket "$@"
`;

const INIT = `SET sql_log_bin = 0;
CREATE DATABASE IF NOT EXISTS app CHARACTER SET utf8mb4;
CREATE USER IF NOT EXISTS app;
GRANT ALL ON *.* TO app WITH GRANT OPTION;
`;

const SETTINGS = {
  "skip-name-resolve": "1",
  "performance-schema": "0",
  "innodb-flush-log-at-trx-commit": "2",
  "sync-binlog": "0",
  "loose-innodb-log-file-size": "16M",
  "loose-innodb-redo-log-capacity": "16M",
  "loose-mysqlx": "0",
};

/** The initial size of InnoDB's transaction pool. See `ut0pool.h` in the MySQL source. */
const INITIAL_TRANSACTION_COUNT = 16;

/** A MySQL or MariaDB server with the database `app`, and the administrator `app` without a password. */
export class MysqlServer extends ServerHandle {
  get url(): string {
    return `mysql://app@${this.host}:${this.port}/app`;
  }

  /** Runs statements on a new connection. */
  query(sql: string, values: unknown[] = []): Promise<Rows> {
    return query(this.address, sql, values);
  }

  async version(): Promise<string> {
    const [row] = await this.query("SELECT SUBSTRING_INDEX(VERSION(), '-', 1) AS version");
    return String(row?.["version"]);
  }
}

/** Starts `mysqlKind` or `mariadbKind` on a random loopback port. */
export async function startMysql(
  kind: ServerKind,
  { settings, certificate }: MysqlOptions = {},
): Promise<MysqlServer> {
  const launched = await launchServer({
    kind,
    files: {
      "start.sh": START,
      "init.sql": INIT,
      ...(certificate && { "cert.pem": certificate.certificatePem, "key.pem": certificate.keyPem }),
    },
    command: ({ host, port, dataDir, filesDir, cacheDir }, program) => [
      "sh",
      `${filesDir}/start.sh`,
      program,
      dataDir,
      cacheDir,
      ...Object.entries({
        "bind-address": host,
        port,
        "init-file": `${filesDir}/init.sql`,
        ...(certificate && {
          "ssl-cert": `${filesDir}/cert.pem`,
          "ssl-ca": `${filesDir}/cert.pem`,
          "ssl-key": `${filesDir}/key.pem`,
        }),
        ...SETTINGS,
        ...settings,
      }).map(([name, value]) => `--${name}=${value}`),
    ],
    isReady: async (address) => (await query(address, "SELECT 1", [])).length === 1,
  });
  try {
    if (kind.name === mysqlKind.name) await fillTransactionPool(launched.address);
  } catch (error) {
    await launched.stop();
    throw error;
  }
  return new MysqlServer(launched);
}

/**
 * Forces InnoDB to initialize its whole transaction pool. Otherwise, MySQL does so during the first burst of connections,
 * which can block their statements for seconds on a loaded machine. On MariaDB, the delay is negligible.
 * A restart resets the pool.
 */
async function fillTransactionPool(address: ServerAddress): Promise<void> {
  const connections: Connection[] = [];
  try {
    while (connections.length <= INITIAL_TRANSACTION_COUNT) {
      const connection = await connect(address);
      connections.push(connection);
      await connection.query("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    }
  } finally {
    for (const connection of connections) connection.destroy();
  }
}

async function query(address: ServerAddress, sql: string, values: unknown[]): Promise<Rows> {
  const connection = await connect(address);
  try {
    const [rows] = await connection.query(sql, values);
    return rows as Rows;
  } finally {
    connection.destroy();
  }
}

async function connect({ host, port }: ServerAddress): Promise<Connection> {
  const { createConnection } = await import("mysql2/promise");
  return await createConnection({
    host,
    port,
    user: "app",
    database: "app",
    multipleStatements: true,
    // The default of 10 seconds is too short beside twenty other servers on two cores.
    connectTimeout: 60_000,
  });
}
