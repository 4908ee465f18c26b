import dns from "node:dns";
import { type LaunchedServer, launchServer, mongodbKind } from "@holdfast/test-servers";
import { type Document, MongoClient } from "mongodb";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { connectLocks } from "../../src/index.ts";
import { doctorOf, expectAdvice, expectSuccess } from "./advice.ts";
import { FILES, IDENTITY, TRUST } from "./certificates.ts";
import { rowsOf, testRows } from "./table.ts";

const UNTRUSTED = /^BACKEND_REJECTED: .*untrusted authority; set tls\.ca/;

/** Accepts connections with and without TLS, and requires a login. */
let secure: LaunchedServer;
/** Requires TLS and a client certificate. */
let strict: LaunchedServer;

function start(options: string): Promise<LaunchedServer> {
  return launchServer({
    kind: mongodbKind,
    // The first user can be created only from the server's own host.
    isLocalOnly: true,
    files: {},
    command: ({ host, port, dataDir }, program) => [
      program,
      ...`--bind_ip ${host} --port ${port} --nounixsocket --wiredTigerCacheSizeGB 0.25 ${options}`.split(
        " ",
      ),
      ...[
        "--dbpath",
        dataDir,
        "--tlsCertificateKeyFile",
        `${FILES["BOTH"]}`,
        "--tlsCAFile",
        `${FILES["CA"]}`,
      ],
    ],
    isReady: async ({ port }) => (await run(`127.0.0.1:${port}/admin`, { ping: 1 }))["ok"] === 1,
  });
}

async function run(location: string, command: Document): Promise<Document> {
  const options = { ...IDENTITY, tls: true, authSource: "admin", serverSelectionTimeoutMS: 10_000 };
  const client = new MongoClient(`mongodb://${location}`, options);
  try {
    return await client.db().command(command);
  } finally {
    await client.close();
  }
}

const asRoot = (command: Document) => run(`root:pw@127.0.0.1:${secure.address.port}/app`, command);
const urlOf = (login: string): string => `mongodb://${login}127.0.0.1:${secure.address.port}/app`;

beforeAll(async () => {
  [secure, strict] = await Promise.all([
    start(
      "--auth --tlsMode preferTLS --tlsAllowConnectionsWithoutCertificates --setParameter enableTestCommands=1",
    ),
    start("--tlsMode requireTLS"),
  ]);
  await run(`127.0.0.1:${secure.address.port}/admin`, {
    createUser: "root",
    pwd: "pw",
    roles: ["root"],
  });
  const resource = { db: "app", collection: "holdfast_locks" };
  const privileges = [{ resource, actions: ["find", "insert", "update", "remove"] }];
  await asRoot({ createRole: "locks", privileges, roles: [] });
  await asRoot({ createUser: "worker", pwd: "pw", roles: ["locks"] });
});

afterAll(() => Promise.all([secure, strict].map((server) => server?.stop())));

const at = (login: string, host = "127.0.0.1"): string => `mongodb://${login}${host}:<PORT>/app`;
const target = { base: at("worker:pw@"), server: () => secure.address, factory: "mongodb" };

// Cloud logins and proxies need other hosts, so they have no rows.
describe("parameters", () => {
  testRows(target, [
    ...rowsOf(
      "plain",
      `directConnection=true loadBalanced=false authSource=app authsource=app authMechanism=SCRAM-SHA-256
      authMechanism=SCRAM-SHA-1 authMechanism=DEFAULT appName=jobs retryWrites=true retryWrites=false retryReads=false
      maxIdleTimeMS=120000 serverMonitoringMode=poll compressors=zlib zlibCompressionLevel=1 w=0 w=majority journal=false
      wtimeoutMS=30000 readConcernLevel=majority readPreference=secondary readPreference=nearest&readPreferenceTags=dc:a
      readPreference=nearest&maxStalenessSeconds=90 localThresholdMS=1 maxPoolSize=1 minPoolSize=1 maxConnecting=1
      waitQueueTimeoutMS=30000 timeoutMS=30000 socketTimeoutMS=30000 serverSelectionTimeoutMS=30000
      heartbeatFrequencyMS=10000 connectTimeoutMS=30000 tls=false ssl=false`,
    ),
    ...rowsOf(
      "refused",
      `tls=maybe ssl=1 tls=true&ssl=false srvMaxHosts=1 srvServiceName=other authMechanism=NONE compressors=none,other
      tlsInsecure=true&tlsAllowInvalidCertificates=true tlsDisableOCSPEndpointCheck=true sslValidate=false
      serverSelectionTryOnce=true directConnection=maybe proxyPort=1080`,
    ),
    ["tls=false", "refused", { tls: TRUST }],
    ["tlsCAFile=missing.pem&tls=true", /^BACKEND_REJECTED: .*missing\.pem/],
    ["compressors=zstd", "plain"],
    ["compressors=snappy", /^BACKEND_REJECTED: .*snappy/],
    ["compressors=snappy", /^BACKEND_REJECTED: .*snappy/],
    ["loadBalanced=true", /^BACKEND_REJECTED: .*load balancing/],
    // Atlas
    [
      `${at("worker:pw@", "localhost")}?ssl=true&authSource=app&retryWrites=true&w=majority&appName=Cluster0`,
      "encrypted",
      { tls: TRUST },
    ],
  ]);
});

describe("a private authority", () => {
  testRows(target, [
    ...rowsOf(
      "encrypted",
      `tls=true&tlsCAFile=<CA> tlsCAFile=<CA> tls=true&tlsInsecure=true tls=true&tlsAllowInvalidCertificates=true
      tls=true&tlsAllowInvalidHostnames=true&tlsCAFile=<CA>`,
    ),
    // Each of these fails with the advice to set `tls.ca`, and then works with it.
    ...rowsOf(UNTRUSTED, "tls=true ssl=true tlsCertificateKeyFile=<BOTH>").flatMap((row) => [
      [row[0], row[1], { connectTimeoutMs: 3_000 }] as const,
      [row[0], "encrypted", { tls: TRUST }] as const,
    ]),
    [at("worker:pw@", "localhost"), "encrypted", { tls: TRUST }],
  ]);
});

describe("a required client certificate", () => {
  testRows({ ...target, base: at(""), server: () => strict.address }, [
    ["tls=true&tlsCAFile=<CA>&tlsCertificateKeyFile=<BOTH>", "encrypted"],
    ["tls=true", "encrypted", { tls: IDENTITY }],
    ["tls=true", /^BACKEND_REJECTED: .*tls\.key must be/, { tls: { ...IDENTITY, key: "none" } }],
    [at("", "localhost"), "encrypted", { tls: IDENTITY }],
  ]);
});

describe("advice", () => {
  test("missing credentials and a wrong authSource are corrected in the URL", async () => {
    await expectAdvice(urlOf(""), "log in as a user");
    await expectAdvice(urlOf("root:pw@"), "check the user name, the password and authSource");
    await expectSuccess(`${urlOf("root:pw@")}?authSource=admin`);
  });

  test("the four actions that the error lists are enough, and listCollections satisfies doctor", async () => {
    await asRoot({ createUser: "guest", pwd: "pw", roles: [] });
    await expectAdvice(urlOf("guest:pw@"), "find, insert, update and remove");
    await asRoot({ grantRolesToUser: "guest", roles: ["locks"] });
    await expectSuccess(urlOf("guest:pw@"));
    expect(await doctorOf(urlOf("guest:pw@"))).toContain(
      "grant the user a role with the listCollections action on the database",
    );
    await asRoot({
      createRole: "lister",
      privileges: [{ resource: { db: "app", collection: "" }, actions: ["listCollections"] }],
      roles: [],
    });
    await asRoot({ grantRolesToUser: "guest", roles: ["lister"] });
    expect(await doctorOf(urlOf("guest:pw@"))).toBe("");
  });

  // Only Atlas sends this code, so a fail point stands in for it.
  test.each(["saslContinue", "aggregate"])(
    "Atlas's rejection of %s is permanent, and the same locks work after it is lifted",
    async (command) => {
      const setFailPoint = (mode: string) =>
        run(`root:pw@127.0.0.1:${secure.address.port}/admin`, {
          configureFailPoint: "failCommand",
          mode,
          data: { failCommands: [command], errorCode: 8000, appName: "atlas" },
        });
      onTestFinished(async () => void (await setFailPoint("off")));
      await setFailPoint("alwaysOn");
      const config = { url: `${urlOf("worker:pw@")}?appName=atlas`, commandTimeoutMs: 20_000 };
      await using locks = await connectLocks(config, { env: {} });
      await expect(locks.ping()).rejects.toMatchObject({
        code: "BACKEND_REJECTED",
        message: expect.stringContaining("check the credentials, the user's roles"),
      });
      await setFailPoint("off");
      expect(await locks.using("atlas", () => true)).toBe(true);
    },
  );

  test("a separate collection replaces one with a collation", async () => {
    await asRoot({ create: "merged", collation: { locale: "en", strength: 2 } });
    const url = `${urlOf("root:pw@")}?authSource=admin&collection=`;
    expect(await doctorOf(`${url}merged`)).toContain("use a separate collection");
    await expectSuccess(`${url}separate`);
    expect(await doctorOf(`${url}separate`)).toBe("");
  });

  test("an X.509 login works with a client certificate, once its subject is a user", async () => {
    const url = `${urlOf("")}?authMechanism=MONGODB-X509&authSource=$external`;
    await expectAdvice(url, "the client certificate of an X.509 login");
    await expectAdvice({ url, tls: TRUST }, "the client certificate of an X.509 login");
    await using locks = await connectLocks({ url, tls: IDENTITY }, { env: {} });
    await expect(locks.tryAcquire("x509")).rejects.toMatchObject({
      code: "BACKEND_REJECTED",
      message: expect.stringContaining("create a user with the certificate's subject in $external"),
    });
    await run(`root:pw@127.0.0.1:${secure.address.port}/$external`, {
      createUser: "CN=localhost",
      roles: [{ db: "app", role: "locks" }],
    });
    await expectSuccess({ url, tls: IDENTITY });
    await expectSuccess(`${url}&tlsCAFile=${FILES["CA"]}&tlsCertificateKeyFile=${FILES["BOTH"]}`);
  });
});

describe("SRV records", () => {
  /** The driver requires each host to be in this name's parent domain. With this name, 127.0.0.1 is. */
  const HOST = "cluster.0.0.1";
  const url = `mongodb+srv://root:pw@${HOST}/app`;

  function publishRecords(service: string): void {
    const records: Readonly<Record<string, unknown>> = {
      [`_${service}._tcp.${HOST}`]: [{ name: "127.0.0.1", port: secure.address.port }],
      [HOST]: [["authSource=admin"]],
    };
    const spy = vi
      .spyOn(dns.promises, "resolve")
      .mockImplementation(async (name) => Object(records[name] ?? []));
    onTestFinished(() => spy.mockRestore());
  }

  test("enable TLS, and supply the host and authSource", async () => {
    publishRecords("mongodb");
    await expectAdvice({ url, connectTimeoutMs: 3_000 }, "untrusted authority; set tls.ca");
    await expectSuccess({ url, tls: TRUST });
    await expectSuccess(`${url}?tlsCAFile=${FILES["CA"]}&retryWrites=true&w=majority`);
    await expectSuccess(`${url}?tls=false`);
  });

  test("are selected by srvServiceName and srvMaxHosts", async () => {
    publishRecords("other");
    await expectSuccess({ url: `${url}?srvServiceName=other&srvMaxHosts=1`, tls: TRUST });
  });
});
