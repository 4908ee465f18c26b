import {
  createCertificate,
  type PostgresServer,
  startPostgres,
  until,
} from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { doctorOf, errorOf, expectAdvice, expectSuccess, schemaOf } from "./advice.ts";
import { CERTIFICATE, IDENTITY, NAME_CERTIFICATE, TRUST } from "./certificates.ts";
import { rowsOf, testRows } from "./table.ts";
import { startTlsProxy } from "./tls-proxy.ts";

const RULES = [
  "hostssl all certified all trust clientcert=verify-ca",
  "hostssl all encrypted all scram-sha-256",
  "host all certified,encrypted all reject",
  "host all app all scram-sha-256",
  "host all all all trust",
];
const UNTRUSTED = /^BACKEND_REJECTED: .*untrusted authority; set tls\.ca/;
const NO_TLS = /^BACKEND_REJECTED: .*does not support TLS/;

let secure: PostgresServer;
let plain: PostgresServer;
let named: PostgresServer;

beforeAll(async () => {
  const settings = { ssl_ca_file: "server.crt", password_encryption: "scram-sha-256" };
  [secure, plain, named] = await Promise.all([
    startPostgres({ tls: CERTIFICATE, settings }),
    startPostgres(),
    startPostgres({ tls: NAME_CERTIFICATE }),
  ]);
  const [{ hba_file: file } = {}] = await secure.query("SHOW hba_file");
  // These roles have only the privileges that the manual lists.
  await secure.query(`CREATE ROLE app LOGIN PASSWORD 'pw'; CREATE ROLE encrypted LOGIN PASSWORD 'pw';
    CREATE ROLE certified LOGIN; ${await schemaOf(urlOf("postgres+table", "postgres"))};
    GRANT SELECT, INSERT, UPDATE, DELETE ON holdfast_locks TO app, encrypted, certified;
    COPY (SELECT unnest('{"${RULES.join('","')}"}'::text[])) TO '${file}'; SELECT pg_reload_conf()`);
  await until(
    "the rules apply",
    async () => (await errorOf(urlOf("postgres", "app"))) !== undefined,
  );
});

afterAll(() => Promise.all([secure, plain, named].map((server) => server?.stop())));

function urlOf(scheme: string, login: string, server: PostgresServer = secure): string {
  return `${scheme}://${login}@127.0.0.1:${server.port}/postgres`;
}

describe.each([
  ["postgres", "postgres"],
  ["postgres+table", "postgresTable"],
])("%s", (scheme, factory) => {
  const at = (login: string, host = "127.0.0.1"): string =>
    `${scheme}://${login}@${host}:<PORT>/postgres`;
  const target = { base: at("app:pw"), server: () => secure.address, factory };

  describe("parameters", () => {
    testRows(target, [
      ...rowsOf(
        "plain",
        `host=127.0.0.1 port=<PORT> user=app password=pw application_name=jobs fallback_application_name=jobs
        connect_timeout=30 client_encoding=LATIN1 options=-c%20statement_timeout%3D30000 keepalives=1 keepalives_idle=30
        keepalives_interval=10 keepalives_count=3 tcp_user_timeout=5000 target_session_attrs=read-write
        load_balance_hosts=random krbsrvname=postgres gssencmode=disable gssencmode=prefer channel_binding=disable
        channel_binding=prefer sslcompression=0 sslnegotiation=postgres uselibpqcompat=true query_timeout=1
        statement_timeout=30000 lock_timeout=30000 idle_in_transaction_session_timeout=30000
        schema=public connection_limit=1 pool_timeout=10 socket_timeout=1 statement_cache_size=0 pgbouncer=true
        max_connection_lifetime=60 max_idle_connection_lifetime=60 sslaccept=accept_invalid_certs
        currentSchema=other search_path=other prepareThreshold=0 reWriteBatchedInserts=true supa=base-pooler.x
        gssdelegation=0 replication=false binary=true ApplicationName=jobs loginTimeout=10 socketTimeout=1
        tcpKeepAlive=true targetServerType=primary stringtype=unspecified pool_mode=session prepare=false useSSL=false
        ssl=false ssl=FALSE ssl=0 ssl=off ssl=disable sslmode=disable ssl=false&sslmode=disable`,
      ),
      ...rowsOf(
        "foreign",
        `hostaddr=127.0.0.1 dbname=postgres passfile=none service=none require_auth=scram-sha-256 requirepeer=postgres
        sslpassword=x sslcertmode=allow sslcrl=none sslcrldir=none sslsni=1 ssl_min_protocol_version=TLSv1.2
        ssl_max_protocol_version=TLSv1.3 gsslib=gssapi requiressl=0 sslidentity=client.p12
        sslfactory=org.postgresql.ssl.NonValidatingFactory`,
      ),
      ...rowsOf(
        "refused",
        `ssl=maybe port=none port=99999 gssencmode=require gssencmode=require&sslmode=disable sslnegotiation=other
        channel_binding=require&sslmode=disable channel_binding=require&ssl=false ssl=true&sslmode=disable`,
      ),
      ["sslrootcert=missing.pem", /^CONFIG_INVALID: .*missing\.pem/],
      ["sslmode=disable", "refused", { tls: TRUST }],
      ["ssl=false", "refused", { tls: TRUST }],
    ]);
  });

  describe("a private authority", () => {
    testRows(target, [
      ...rowsOf(
        "encrypted",
        `sslrootcert=<CA> sslmode=verify-full&sslrootcert=<CA> sslmode=verify-ca&sslrootcert=<CA> sslmode=no-verify
        ssl=no-verify sslmode=require&uselibpqcompat=true sslmode=require&sslaccept=accept_invalid_certs
        sslmode=require&channel_binding=require&sslrootcert=<CA> gssencmode=require&sslmode=no-verify`,
      ),
      // Each of these fails with the advice to set `tls.ca`, and then works with it.
      ...rowsOf(
        UNTRUSTED,
        `ssl=true ssl=1 ssl=require sslmode=allow sslmode=prefer sslmode=require sslmode=verify-ca sslmode=verify-full
        sslrootcert=system sslaccept=strict channel_binding=require sslmode=require&channel_binding=require
        sslmode=require&sslcert=<CA>`,
      ).flatMap((row) => [row, [row[0], "encrypted", { tls: TRUST }] as const]),
      ["sslmode=no-verify", UNTRUSTED, { tls: { ca: NAME_CERTIFICATE.certificatePem } }],
      [at("encrypted:pw", "localhost"), "encrypted", { tls: TRUST }],
      [at("encrypted:pw"), /^BACKEND_REJECTED: .*check the user name, TLS settings/],
      [at("encrypted:pw"), "encrypted", { tls: TRUST }],
    ]);
  });

  describe("a required client certificate", () => {
    testRows({ ...target, base: at("certified") }, [
      ["sslrootcert=<CA>", /^BACKEND_REJECTED: .*check the user name, TLS settings/],
      ["sslrootcert=<CA>&sslcert=<CA>&sslkey=<KEY>", "encrypted"],
      ["sslcert=<CA>&sslkey=<KEY>", "encrypted", { tls: TRUST }],
      ["sslmode=require", "encrypted", { tls: IDENTITY }],
      [
        "sslmode=require",
        /^BACKEND_REJECTED: .*tls\.key must be/,
        { tls: { ...IDENTITY, key: "none" } },
      ],
      [at("certified", "localhost"), "encrypted", { tls: IDENTITY }],
    ]);
  });

  describe("a server without TLS", () => {
    testRows({ ...target, base: at("postgres"), server: () => plain.address }, [
      ...rowsOf(
        NO_TLS,
        "ssl=true sslmode=prefer sslmode=require channel_binding=require sslaccept=strict",
      ),
      ...rowsOf("plain", "ssl=false sslmode=disable"),
    ]);
  });

  describe("advice", () => {
    test("a missing or wrong password is corrected in the URL", async () => {
      await expectAdvice(urlOf(scheme, "app"), "requires a password; set it in url");
      await expectAdvice(urlOf(scheme, "app:wrong"), "the user name or password is wrong");
      await expectSuccess(urlOf(scheme, "app:pw"));
    });

    test("a server without TLS is reached once the TLS settings are removed", async () => {
      const url = urlOf(scheme, "postgres", plain);
      await expectAdvice(
        { url: `${url}?sslmode=require`, tls: TRUST },
        "or remove the TLS settings",
      );
      await expectSuccess(url);
    });

    test("a certificate for another host is accepted under its own name", async () => {
      const config = {
        url: urlOf(scheme, "postgres", named),
        tls: { ca: NAME_CERTIFICATE.certificatePem },
      };
      await expectAdvice(config, "connect by a name that the certificate lists");
      await expectSuccess({ ...config, url: config.url.replace("127.0.0.1", "localhost") });
    });

    test("gssencmode=require works with the sslmode that its error names, and doctor accepts its removal", async () => {
      const url = `${urlOf(scheme, "app:pw")}?gssencmode=require`;
      await expectAdvice(url, "set sslmode=verify-full");
      const config = { url: `${url}&sslmode=verify-full`, tls: TRUST };
      await expectSuccess(config);
      expect(await doctorOf(config)).toContain(
        "does not enforce the url parameter gssencmode: remove the parameter, and use sslmode=verify-full",
      );
      const corrected = { ...config, url: config.url.replace("gssencmode=require&", "") };
      await expectSuccess(corrected);
      expect(await doctorOf(corrected)).not.toContain("url parameter");
    });

    test("a client certificate from another authority of the same name is replaced", async () => {
      const configWith = async (issuer: typeof CERTIFICATE) => {
        const { certificatePem: cert, keyPem: key } = await createCertificate(["client"], issuer);
        return { url: urlOf(scheme, "certified"), tls: { ...TRUST, cert, key } };
      };
      await expectAdvice(await configWith(NAME_CERTIFICATE), "check the client certificate");
      await expectSuccess(await configWith(CERTIFICATE));
    });

    test("a role without CONNECT works once it is granted", async () => {
      await plain.query(`CREATE DATABASE "${factory}_closed"`);
      await plain.query(
        `CREATE ROLE "${factory}_guest" LOGIN; REVOKE CONNECT ON DATABASE "${factory}_closed" FROM PUBLIC`,
      );
      const urlFor = (login: string): string =>
        urlOf(scheme, login, plain).replace(/postgres$/, `${factory}_closed`);
      await expectAdvice(urlFor(`${factory}_guest`), "grant it CONNECT on the database");
      await plain.query(`GRANT CONNECT ON DATABASE "${factory}_closed" TO "${factory}_guest"`);
      expect(await errorOf(urlFor(`${factory}_guest`), (locks) => locks.ping())).toBeUndefined();
    });
  });
});

test("sslnegotiation=direct keeps the tls option", async () => {
  // Servers before PostgreSQL 17 lack direct negotiation, so a proxy provides it.
  await using proxy = await startTlsProxy(plain.address);
  const url = `postgres://postgres@127.0.0.1:${proxy.address.port}/postgres?sslnegotiation=direct`;
  await expectAdvice(url, "set tls.ca");
  await expectSuccess({ url, tls: TRUST });
});

describe("the forms that other tools print", () => {
  const address = "localhost:<PORT>/postgres";
  testRows({ base: "", server: () => secure.address }, [
    [`jdbc:postgresql://${address}?user=app&password=pw&ssl=false`, "plain"],
    [
      `jdbc:postgresql://${address}?user=app&password=pw&ssl=true&sslmode=require`,
      "encrypted",
      { tls: TRUST },
    ],
    [`postgresql+asyncpg://app:pw@${address}?ssl=require`, "encrypted", { tls: TRUST }],
    [`postgresql+psycopg2://app:pw@${address}`, "plain"],
    [`postgresql://app:pw@${address}?schema=public&connection_limit=5&pool_timeout=2`, "plain"],
    // Neon, Supabase and PlanetScale
    [
      `postgresql://app:pw@${address}?sslmode=require&channel_binding=require`,
      "encrypted",
      { tls: TRUST },
    ],
    [
      `postgres://app:pw@${address}?sslmode=require&supa=base-pooler.x&pgbouncer=true`,
      "encrypted",
      { tls: TRUST },
    ],
    [
      `postgresql://app:pw@${address}?sslmode=verify-full&sslrootcert=system`,
      "encrypted",
      { tls: TRUST },
    ],
  ]);
});

describe("advice about privileges", () => {
  beforeAll(() => plain.query("CREATE ROLE limited LOGIN"));

  test.each([
    "pg_logical_emit_message",
    "pg_try_advisory_lock",
    "pg_current_wal_insert_lsn",
    "pg_walfile_name",
    "set_config",
  ])("doctor names %s, and locks work once it is granted", async (name) => {
    const [{ functions } = {}] = await plain.query(
      "SELECT string_agg(oid::regprocedure::text, ', ') AS functions FROM pg_proc WHERE proname = $1",
      [name],
    );
    await plain.query(`REVOKE EXECUTE ON FUNCTION ${functions} FROM PUBLIC`);
    const url = urlOf("postgres", "limited", plain);
    await expectAdvice(url, "run holdfast doctor");
    expect(await doctorOf(url)).toMatch(new RegExp(`${name}.*grant`, "i"));
    await plain.query(`GRANT EXECUTE ON FUNCTION ${functions} TO limited`);
    await expectSuccess(url);
  });

  test("the lock table works once its schema, its definition and its grants exist", async () => {
    const url = `${urlOf("postgres+table", "limited", plain)}?schema=private`;
    await expectAdvice(url, "the schema does not exist; create it");
    expect(await doctorOf(url)).toMatch(/create the schema.*holdfast schema.*USAGE/);
    await plain.query("CREATE SCHEMA private");
    await expectAdvice(
      url,
      /holdfast schema, and grant SELECT, INSERT, UPDATE and DELETE .* USAGE/,
    );
    await plain.query(`${await schemaOf(url)}; GRANT USAGE ON SCHEMA private TO limited`);
    expect(await doctorOf(url)).toContain("grant SELECT, INSERT, UPDATE and DELETE on the table");
    await plain.query("GRANT SELECT, INSERT, UPDATE, DELETE ON private.holdfast_locks TO limited");
    await expectSuccess(url);
    expect(await doctorOf(url)).not.toContain("grant");
  });

  test.each([
    ["SET UNLOGGED", "SET LOGGED"],
    ['ALTER name TYPE text COLLATE "default"', 'ALTER name TYPE text COLLATE "C"'],
  ])("after %s, doctor's statement repairs the lock table", async (change, repair) => {
    const url = `${urlOf("postgres+table", "postgres", plain)}?table=altered`;
    await plain.query(`${await schemaOf(url)}; ALTER TABLE altered ${change}`);
    expect(await doctorOf(url)).toContain(`run ALTER TABLE ... ${repair}`);
    await plain.query(`ALTER TABLE altered ${repair}`);
    expect(await doctorOf(url)).not.toContain("ALTER TABLE");
    await expectSuccess(url);
  });
});

test.each([
  ["the database", "ALTER DATABASE NAME", ""],
  ["the role", "ALTER ROLE NAME", ""],
  ["the role in the database", "ALTER ROLE NAME IN DATABASE NAME", ""],
  ["the URL", "ALTER ROLE NAME", "?options=-cdefault_transaction_isolation%3Dserializable"],
])("doctor's remedy lowers an isolation level that is set for %s", async (source, alter, query) => {
  const name = source.replaceAll(" ", "_").toLowerCase();
  await plain.query(`CREATE ROLE ${name} LOGIN`);
  await plain.query(`CREATE DATABASE ${name} OWNER ${name}`);
  await plain.query(
    `${alter.replaceAll("NAME", name)} SET default_transaction_isolation = 'serializable'`,
  );
  const base = urlOf("postgres+table", name, plain).replace(/postgres$/, name);
  const advice = await doctorOf(`${base}${query}`);
  const [statement = ""] = /ALTER ROLE .*'read committed'/.exec(advice) ?? [];
  expect(statement, advice).not.toBe("");
  await plain.query(statement.replaceAll("...", name));
  const url = /remove .* options/.test(advice) ? base : `${base}${query}`;
  await expectSuccess(url);
  expect(await doctorOf(url)).not.toContain("isolation level");
});
