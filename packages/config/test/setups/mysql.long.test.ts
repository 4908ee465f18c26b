import { readFileSync } from "node:fs";
import {
  createCertificate,
  type MysqlServer,
  mariadbKind,
  mysqlKind,
  startMysql,
} from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { doctorOf, expectAdvice, expectSuccess, schemaOf } from "./advice.ts";
import { CERTIFICATE, IDENTITY, NAME_CERTIFICATE, TRUST } from "./certificates.ts";
import { rowsOf, testRows } from "./table.ts";

const UNTRUSTED = /^BACKEND_REJECTED: .*untrusted authority; set tls\.ca/;
const NO_FILES = "needs a local server, because a container does not expose its socket and files";
const GRANT = "GRANT SELECT, INSERT, UPDATE, DELETE ON holdfast_locks";

let secure: MysqlServer;
let plain: MysqlServer;

beforeAll(async () => {
  [secure, plain] = await Promise.all([
    startMysql(mariadbKind, { certificate: CERTIFICATE }),
    startMysql(mariadbKind, { settings: { "skip-ssl": "1" } }),
  ]);
  // These users have only the privileges that the manual lists.
  await secure.query(`${await schemaOf(secure.url)} CREATE USER worker IDENTIFIED BY 'pw';
    CREATE USER encrypted REQUIRE SSL; CREATE USER certified REQUIRE X509; ${GRANT} TO worker, encrypted, certified`);
});

afterAll(() => Promise.all([secure, plain].map((server) => server?.stop())));

const at = (login: string, host = "127.0.0.1"): string => `mysql://${login}@${host}:<PORT>/app`;
const urlOf = (login: string, server = secure): string => server.url.replace("app@", `${login}@`);
const socketOf = (server: MysqlServer): string => `${server.dataDir}/db/socket`;
const target = { base: at("worker:pw"), server: () => secure.address, factory: "mysql" };

describe("parameters", () => {
  testRows(target, [
    ...rowsOf(
      "plain",
      `user=worker password=pw allowPublicKeyRetrieval=true connect_timeout=30 connectTimeout=30000 connection_limit=1
      pool_timeout=10 socket_timeout=1 statement_cache_size=0 max_connection_lifetime=60 max_idle_connection_lifetime=60
      charset=latin1 timezone=Z connectionLimit=1 multipleStatements=true dateStrings=true supportBigNumbers=true
      bigNumberStrings=true decimalNumbers=true jsonStrings=true namedPlaceholders=true rowsAsArray=true typeCast=false
      compress=true waitForConnections=false queueLimit=0 maxIdle=1 idleTimeout=1 enableKeepAlive=true
      keepAliveInitialDelay=0 serverTimezone=UTC characterEncoding=UTF-8 useUnicode=true autoReconnect=true
      zeroDateTimeBehavior=convertToNull rewriteBatchedStatements=true reconnect=true encoding=utf8mb4 pool=5
      nestTables=true debug=true flags=-FOUND_ROWS localAddress=127.0.0.1 stringifyObjects=true maxPreparedStatements=1
      cachePrepStmts=true socketTimeout=1 parseTime=true connection-attributes=a get-server-public-key=true
      compression-algorithms=zlib
      ssl=false ssl-mode=DISABLED sslmode=disable useSSL=false requireSSL=false useSSL=false&allowPublicKeyRetrieval=true`,
    ),
    ...rowsOf("foreign", "insecureAuth=true verifyServerCertificate=false auth-method=AUTO"),
    ...rowsOf(
      "refused",
      `ssl=maybe ssl=1 ssl=Amazon%20RDS ssl-mode=SOMETIMES ssl-cert=<CA> ssl-key=<KEY> ssl-cipher=x ssl-crl=x ssl-capath=x
      tls-version=TLSv1.3 tls=true sslidentity=client.p12 sslpassword=x enabledTLSProtocols=TLSv1.2 ssl-ca=missing.pem
      useSSL=false&requireSSL=true ssl-mode=DISABLED&ssl-ca=<CA> ssl={"minVersion":"none"} ssl={"ca":5}`,
    ),
    ["useSSL=false", "refused", { tls: TRUST }],
  ]);
});

describe("a private authority", () => {
  testRows(target, [
    ...rowsOf(
      "encrypted",
      `ssl-mode=REQUIRED ssl-mode=PREFERRED sslMode=REQUIRED sslmode=require sslaccept=accept_invalid_certs ssl-ca=<CA>
      ssl_ca=<CA> sslaccept=strict&sslcert=<CA> ssl-mode=VERIFY_IDENTITY&ssl-ca=<CA> ssl={"rejectUnauthorized":false}`,
    ),
    // Each of these fails with the advice to set `tls.ca`, and then works with it.
    ...rowsOf(
      UNTRUSTED,
      `ssl=true useSSL=true requireSSL=true sslaccept=strict ssl-mode=VERIFY_CA ssl_mode=verify_identity
      sslMode=VERIFY_IDENTITY ssl={"rejectUnauthorized":true}`,
    ).flatMap((row) => [row, [row[0], "encrypted", { tls: TRUST }] as const]),
    [at("worker:pw", "localhost"), "encrypted", { tls: TRUST }],
    [at("encrypted"), /^BACKEND_REJECTED: .*whether the user requires TLS/],
    [`${at("encrypted")}?ssl-mode=REQUIRED`, "encrypted"],
  ]);
});

describe("a required client certificate", () => {
  testRows({ ...target, base: at("certified") }, [
    ["ssl-mode=REQUIRED", /^BACKEND_REJECTED: .*or a client certificate/],
    ["ssl-mode=REQUIRED", "encrypted", { tls: IDENTITY }],
    ["ssl-ca=<CA>", "encrypted", { tls: { cert: IDENTITY.cert, key: IDENTITY.key } }],
    [
      "ssl-mode=REQUIRED",
      /^BACKEND_REJECTED: .*tls\.key must be/,
      { tls: { ...IDENTITY, key: "none" } },
    ],
    [at("certified", "localhost"), "encrypted", { tls: IDENTITY }],
  ]);
});

describe("a Unix socket", () => {
  // The server does not resolve names, so these users cannot log in over TCP.
  beforeAll(() =>
    secure.query(`CREATE USER piped@localhost IDENTIFIED BY 'pw'; CREATE USER sealed@localhost REQUIRE SSL;
      ${GRANT} TO piped@localhost, sealed@localhost`),
  );

  test.for([
    ["piped:pw", "socket=PATH"],
    ["piped:pw", "socket=(PATH)"],
    ["piped:pw", "socketPath=PATH"],
    ["sealed", "socket=PATH&ssl-mode=REQUIRED"],
  ] as const)("%s connects with %s", async ([login, query], { skip }) => {
    skip(secure.dataDir === undefined, NO_FILES);
    await expectAdvice(urlOf(login), "authentication failed");
    await expectSuccess(`${urlOf(login)}?${query.replace("PATH", socketOf(secure))}`);
  });
});

describe("a server without TLS", () => {
  testRows({ ...target, base: at("app"), server: () => plain.address }, [
    ...rowsOf(
      /^BACKEND_REJECTED: .*or remove the TLS settings/,
      "ssl=true ssl-mode=REQUIRED useSSL=true",
    ),
    ...rowsOf("plain", "ssl-mode=PREFERRED"),
    [at("app"), "plain"],
  ]);
});

describe("the forms that other tools print", () => {
  const address = "localhost:<PORT>/app";
  testRows(target, [
    [`jdbc:mysql://${address}?user=worker&password=pw&useSSL=false&serverTimezone=UTC`, "plain"],
    [
      `jdbc:mariadb://${address}?user=worker&password=pw&sslMode=verify-full`,
      "encrypted",
      { tls: TRUST },
    ],
    // Rails
    [`mysql2://worker:pw@${address}?encoding=utf8mb4&pool=5`, "plain"],
    [`trilogy://worker:pw@${address}?encoding=utf8mb4&pool=5`, "plain"],
    // PlanetScale, and Aiven or DigitalOcean
    [`mysql://worker:pw@${address}?sslaccept=strict`, "encrypted", { tls: TRUST }],
    [`mysql://worker:pw@${address}?ssl-mode=REQUIRED`, "encrypted"],
  ]);
});

describe("advice", () => {
  test("a user without privileges locks once the table and its grants exist", async () => {
    await plain.query("CREATE USER guest");
    const url = urlOf("guest", plain).concat("?table=granted");
    await expectAdvice(url, "the database does not exist, or the user cannot access it");
    await plain.query("GRANT SELECT ON app.* TO guest");
    await expectAdvice(url, "holdfast schema, and grant SELECT, INSERT, UPDATE and DELETE");
    await plain.query(await schemaOf(url));
    expect(await doctorOf(url)).toContain("grant SELECT, INSERT, UPDATE and DELETE on the table");
    await plain.query(`${GRANT.replace("holdfast_locks", "granted")} TO guest`);
    await expectSuccess(url);
    expect(await doctorOf(url)).not.toContain("grant");
  });

  test.each([
    ["ENGINE = MyISAM", "ENGINE = InnoDB"],
    ["MODIFY name VARCHAR(200) NOT NULL", "MODIFY name VARBINARY(512) NOT NULL"],
  ])("after %s, doctor's statement repairs the lock table", async (change, repair) => {
    const url = `${plain.url}?table=altered`;
    await plain.query(`${await schemaOf(url)} ALTER TABLE altered ${change}`);
    expect(await doctorOf(url)).toContain(`run ALTER TABLE ... ${repair}`);
    await plain.query(`ALTER TABLE altered ${repair}`);
    expect(await doctorOf(url)).not.toContain("ALTER TABLE");
    await expectSuccess(url);
  });

  test("a table that rejects the statement works once it matches holdfast schema", async () => {
    const url = `${plain.url}?table=constrained`;
    const schema = await schemaOf(url);
    await plain.query(`${schema} ALTER TABLE constrained ADD CHECK (format < 0)`);
    await expectAdvice(url, "compare the table with the output of holdfast schema");
    await plain.query(`DROP TABLE constrained; ${schema}`);
    await expectSuccess(url);
  });

  test("another authority of the same name is replaced in tls.ca", async () => {
    const certificate = await createCertificate(["db", "localhost", "127.0.0.1"], CERTIFICATE);
    await using server = await startMysql(mariadbKind, { certificate });
    const tls = { ca: NAME_CERTIFICATE.certificatePem };
    await expectAdvice({ url: server.url, tls }, "check tls.ca and the host name");
    await expectSuccess({ url: server.url, tls: TRUST });
  });

  test("MySQL with its default authentication and its generated certificate", async ({ skip }) => {
    const server = await startMysql(mysqlKind);
    onTestFinished(() => server.stop());
    skip(server.dataDir === undefined, NO_FILES);
    await server.query(
      "CREATE USER a IDENTIFIED BY 'pw', b IDENTIFIED BY 'pw', c IDENTIFIED BY 'pw'; GRANT ALL ON app.* TO a, b, c",
    );
    const [a, b] = [urlOf("a:pw", server), urlOf("b:pw", server)];
    await expectAdvice(
      `${a}?useSSL=false`,
      /replace any TLS parameter .* with ssl-mode=REQUIRED.* allowPublicKeyRetrieval=true/,
    );
    await expectSuccess(`${a}?ssl-mode=REQUIRED`);
    await expectSuccess(`${b}?useSSL=false&allowPublicKeyRetrieval=true`);
    await expectSuccess(`${urlOf("c:pw", server)}?socket=${socketOf(server)}`);

    const [{ ca } = {}] = await server.query("SELECT @@ssl_ca AS ca");
    await server.query("SET GLOBAL require_secure_transport = ON");
    await expectAdvice(
      `${a}?useSSL=false`,
      /replace any TLS parameter .* with ssl-mode=VERIFY_IDENTITY/,
    );
    await expectAdvice(`${a}?ssl-mode=VERIFY_IDENTITY`, "set tls.ca");
    const tls = { ca: readFileSync(`${server.dataDir}/db/${ca}`, "utf8") };
    await expectAdvice({ url: `${a}?ssl-mode=VERIFY_IDENTITY`, tls }, "ssl-mode=VERIFY_CA");
    await expectSuccess({ url: `${a}?ssl-mode=VERIFY_CA`, tls });
  });
});
