// biome-ignore-all lint/suspicious/noTemplateCurlyInString: this is how configurations write variables.
import {
  mariadbKind,
  type RedisServer,
  startMysql,
  startPostgres,
  startRedis,
} from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { type ConfigInput, connectLocks, connectProvider } from "../src/index.ts";

/** Has the characters of an Azure access key. */
const KEY = "a+b/s3cret=";
const PATIENCE = { commandTimeoutMs: 10_000, unavailableMs: 20_000 };

let redis: RedisServer;

beforeAll(async () => {
  redis = await startRedis({ tls: true, password: KEY });
});

afterAll(() => redis?.stop());

/** Asserts that both configurations select the same locks. */
async function expectSameLocks(standard: object, printed: object): Promise<void> {
  const connect = (backend: object) =>
    connectLocks({ ...backend, ...PATIENCE } as ConfigInput, { env: { KEY } });
  await using holder = await connect(standard);
  await using other = await connect(printed);
  const lease = await holder.acquire("job");
  expect(await other.tryAcquire("job")).toBeUndefined();
  await lease.release();
  await other.using("job", () => undefined);
}

test.each([
  `HOST,password=${KEY},ssl=True,abortConnect=False,defaultDatabase=2`,
  "HOST,password=${KEY},ssl=true,defaultDatabase=2",
  "valkeys://default:ENCODED@HOST/2",
  "redis://:ENCODED@HOST/2?ssl=True",
  "rediss://:ENCODED@HOST/2?health_check_interval=30&maxRetriesPerRequest=3&pool_size=5",
  "rediss://:ENCODED@HOST/2?redis_cluster=0&redis_sentinel=",
  "rediss://HOST?db=2&password=ENCODED&ssl_cert_reqs=required&protocol=3",
])("Redis accepts %s", async (template) => {
  const filled = (text: string) => ({
    url: text
      .replace("HOST", `${redis.host}:${redis.port}`)
      .replace("ENCODED", encodeURIComponent(KEY)),
    tls: { ca: redis.ca },
  });
  await expectSameLocks(filled("rediss://:ENCODED@HOST/2"), filled(template));
});

test("PostgreSQL accepts the URLs of JDBC, SQLAlchemy and Azure", { timeout: 60_000 }, async () => {
  const server = await startPostgres();
  onTestFinished(() => server.stop());
  const { host, pathname } = new URL(server.url);
  await server.query(`CREATE ROLE "app@shop" SUPERUSER LOGIN PASSWORD 'pw'`);
  for (const url of [
    `jdbc:postgresql://${host}${pathname}?user=app@shop&password=pw&sslmode=disable`,
    `postgresql+psycopg2://app%40shop:pw@${host}${pathname}`,
    `postgres://app@shop:pw@${host}${pathname}`,
  ]) {
    await expectSameLocks({ url: server.url }, { url });
  }
});

test("PostgreSQL accepts a URL from URLSearchParams, and a host in the query or in PGHOST", async () => {
  await using server = await startPostgres();
  const built = new URL(server.url);
  const { hostname, port, username, password, pathname } = built;
  built.searchParams.set("options", "-c search_path=public -c timezone=Etc/GMT+3");
  const login = { PGPORT: port, PGUSER: username, PGPASSWORD: password };
  for (const [name, value] of Object.entries(login)) vi.stubEnv(name, value);
  vi.stubEnv("PGDATABASE", pathname.slice(1));
  onTestFinished(() => void vi.unstubAllEnvs());
  const urls = [built.href, `${server.url}?options=-ctimezone=Etc/GMT+3`];
  for (const url of [...urls, `postgres://?host=${hostname}`])
    await expectSameLocks({ url: server.url }, { url });
  vi.stubEnv("PGHOST", hostname);
  await expectSameLocks({ url: server.url }, { url: "postgres://" });
});

test.each([
  "postgres://127.0.0.1:1/app",
  "postgres+table://127.0.0.1:1/app",
  "mysql://127.0.0.1:1/app",
  "mongodb://127.0.0.1:1/app",
  "redis://127.0.0.1:1",
  "redis+unix:///redis.sock",
  "redis+cluster://127.0.0.1:1",
  "redis+sentinel://127.0.0.1:1/main",
])("%s accepts a parameter that a later driver adds, but no misspelled option", async (url) => {
  await using _locks = await connectLocks(`${url}?laterFeature=1&tag=a&tag=b`, { env: {} });
  await expect(connectLocks(`${url}?prefx=shop`, { env: {} })).rejects.toThrow(
    /did you mean prefix/,
  );
});

describe("the database URL of a framework", () => {
  const COMMON = [
    "pool=5&encoding=unicode&checkout_timeout=5&prepared_statements=false&advisory_locks=false",
    "max_connections=5&idle_timeout=300&reaping_frequency=60&reconnect=true",
    "serverVersion=16&charset=utf8",
    "charset=UTF-8&timezone=UTC&prefix_indexes=true",
    "conn_max_age=600&conn_health_checks=True&atomic_requests=True&isolation_level=1",
  ];

  test("selects the same locks on PostgreSQL", async () => {
    await using server = await startPostgres();
    for (const url of [server.url, server.url.replace("postgres:", "postgres+table:")]) {
      for (const query of [...COMMON, "schema_search_path=other&min_messages=warning"]) {
        await expectSameLocks({ url }, { url: `${url}?${query}` });
      }
    }
  });

  test("selects the same locks on MariaDB", async () => {
    await using server = await startMysql(mariadbKind);
    const { url } = server;
    for (const query of [...COMMON, "collation=latin1_swedish_ci&strict=false&sql_mode=ANSI"]) {
      await expectSameLocks({ url }, { url: `${url}?${query}` });
    }
    for (const scheme of ["mysql2", "trilogy"]) {
      await expectSameLocks({ url }, { url: `${url.replace(/^\w+/, scheme)}?pool=5` });
    }
  });

  const SELECTING =
    `dbname database dbname_suffix unix_socket service read_default_file init_command
    username assume_role passfile sslca sslcrl ssl_key ssl_cipher
    scheme ca cafile defaultDatabase redis_db tableName lock_table schema_name
    socketFactory`.split(/\s+/);
  const MISSPELLED = ["prefx", "ttlms", "timeout", "fencebase", "sslmod", "collection"];

  test.each(["postgres", "postgres+table", "mysql", "mysql2", "redis+cluster"])(
    "is refused on %s if a parameter selects a server, a database or TLS, or is misspelled",
    async (scheme) => {
      for (const key of [...SELECTING, ...MISSPELLED]) {
        const attempt = connectLocks(`${scheme}://127.0.0.1:1/0?charset=utf8&${key}=1`, {
          env: {},
        });
        await expect(attempt, key).rejects.toMatchObject({
          code: "CONFIG_INVALID",
          message: expect.stringContaining(key),
        });
      }
    },
  );
});

test("zk: is a scheme of ZooKeeper", async () => {
  const { provider, servers } = await connectProvider("zk://127.0.0.1:1,127.0.0.1:2/mesos");
  await provider[Symbol.asyncDispose]();
  expect([provider.name, servers]).toEqual(["zookeeper", ["127.0.0.1:1", "127.0.0.1:2"]]);
});

test("a StackExchange.Redis setting that selects other servers is rejected without the password", async () => {
  const error = await connectLocks(`127.0.0.1:1,password=${KEY},serviceName=main`).catch((e) => e);
  expect(error.message).toContain(
    "StackExchange.Redis setting that is not supported (serviceName)",
  );
  expect(error.message).not.toContain("s3cret");
});
