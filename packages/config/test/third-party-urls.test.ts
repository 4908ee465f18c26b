// biome-ignore-all lint/suspicious/noTemplateCurlyInString: this is how configurations write variables.
import { type RedisServer, startPostgres, startRedis } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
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
