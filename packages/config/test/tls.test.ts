// biome-ignore-all lint/suspicious/noTemplateCurlyInString: this is how configurations write variables.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { createSecureContext } from "node:tls";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { createLocks } from "@holdfast/core";
import { redis as redisProvider } from "@holdfast/redis";
import {
  createCertificate,
  type EtcdServer,
  type PostgresServer,
  type RedisServer,
  startEtcd,
  startPostgres,
  startRedis,
} from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { type ConfigInput, connectLocks } from "../src/index.ts";

const PASSWORD = "pass/w:rd@1";
const LOGIN = `:${encodeURIComponent(PASSWORD)}@`;
const PATIENCE = { commandTimeoutMs: 10_000, unavailableMs: 20_000 };
const SLOW = "commandTimeoutMs=10000&unavailableMs=20000";
const TLS_HANDSHAKE_RECORD = 0x16;
const RUN_MS_MAX = 25_000;
const folder = mkdtempSync(path.join(tmpdir(), "holdfast-tls-"));

let redis: RedisServer;
let etcd: EtcdServer;
let postgres: PostgresServer;

beforeAll(async () => {
  [redis, etcd, postgres] = await Promise.all([
    startRedis({ tls: true, password: PASSWORD }),
    startEtcd({ tls: true }),
    startPostgres({ tls: true }),
  ]);
});

afterAll(async () => {
  rmSync(folder, { recursive: true });
  await Promise.all([redis, etcd, postgres].map((server) => server?.stop()));
});

/** Returns the server's `host:port`. */
const at = ({ host, port }: { readonly host: string; readonly port: number }) => `${host}:${port}`;

/** Writes a certificate to a file and returns the path. */
function fileOf(pem: string | undefined): string {
  const file = path.join(folder, "authority.pem");
  writeFileSync(file, pem ?? "");
  return file;
}

/** Asserts that two clients with this configuration exclude each other. */
async function expectExclusion(config: ConfigInput, env = {}): Promise<void> {
  await using one = await connectLocks(config, { env });
  await using other = await connectLocks(config, { env });
  await one.using("shared", async () => {
    expect(await other.tryAcquire("shared")).toBeUndefined();
  });
  expect(await other.using("shared", () => "free again")).toBe("free again");
}

/** Returns the failure of an acquire with this configuration. */
async function refusal(config: ConfigInput): Promise<unknown> {
  await using locks = await connectLocks(config, { env: {} });
  return await locks.acquire("shared").catch((error: unknown) => error);
}

describe("rediss", () => {
  test.each(["ioredis", "redis"] as const)(
    "uses TLS with %s and a CA from a variable",
    async (driver) => {
      const url = `rediss://${LOGIN}${at(redis)}`;
      const env = { REDIS_CA: redis.ca };
      await expectExclusion({ url, driver, tls: { ca: "${REDIS_CA}" }, ...PATIENCE }, env);
    },
  );

  test("with an untrusted CA grants nothing", async () => {
    const url = `rediss://${LOGIN}${at(redis)}`;
    expect(await refusal({ url, unavailableMs: 300 })).toMatchObject({
      code: "BACKEND_REJECTED",
      outcome: "not-applied",
    });
  });

  test.each(["ioredis", "redis"] as const)(
    "names a missing client certificate with %s",
    async (driver) => {
      await using strict = await startRedis({ tls: true });
      await strict.command("CONFIG", "SET", "tls-auth-clients", "yes");
      const config = { url: `rediss://${at(strict)}`, driver, tls: { ca: strict.ca }, ...PATIENCE };
      expect(await refusal(config)).toMatchObject({
        code: "BACKEND_REJECTED",
        message: expect.stringContaining("requires a valid client certificate"),
      });
    },
  );

  test("works for Redlock with a single server", async () => {
    const urls = [`rediss://${LOGIN}${at(redis)}`];
    const votes = { restartGuardMs: 0, memberTimeoutMs: 5_000 };
    await expectExclusion({ url: "redlock:", urls, tls: { ca: redis.ca }, ...votes, ...PATIENCE });
  });
});

describe.each(["ioredis", "redis"] as const)("ssl_cert_reqs=none with %s", (driver) => {
  const UNTRUSTED = {
    code: "BACKEND_REJECTED",
    message: expect.stringContaining("untrusted authority"),
  };
  const unverified = (scheme = "rediss") => `${scheme}://${LOGIN}${at(redis)}?ssl_cert_reqs=none`;

  test.each(["rediss", "redis"])("accepts a self-signed certificate in a %s URL", (scheme) =>
    expectExclusion({ url: unverified(scheme), driver, ...PATIENCE }),
  );

  test("never sends the password in plain text", async () => {
    const received: Buffer[] = [];
    const listener = createServer((socket) =>
      socket
        .on("error", () => {})
        .once("data", (chunk: Buffer) => received.push(chunk) && socket.destroy()),
    );
    onTestFinished(() => void listener.close());
    await once(listener.listen(0, "127.0.0.1"), "listening");
    const { port } = listener.address() as AddressInfo;
    const url = `redis://${LOGIN}127.0.0.1:${port}?ssl_cert_reqs=none`;
    await using locks = await connectLocks({ url, driver }, { env: {} });
    await expect(locks.ping()).rejects.toThrow();
    // The second connection shows that the client does not fall back after a failed handshake.
    await expect.poll(() => received.length).toBeGreaterThan(1);
    expect(new Set(received.map((chunk) => chunk[0]))).toEqual(new Set([TLS_HANDSHAKE_RECORD]));
  });

  test("still checks the certificate against tls.ca", async () => {
    const { certificatePem } = await createCertificate(["other.test"]);
    const config = { url: unverified(), driver, ...PATIENCE };
    expect(await refusal({ ...config, tls: { ca: certificatePem } })).toMatchObject(UNTRUSTED);
    await expectExclusion({ ...config, tls: { ca: redis.ca } });
  });

  test("still applies a secureContext and checkServerIdentity", async () => {
    const { certificatePem } = await createCertificate(["other.test"]);
    const secureContext = createSecureContext({ ca: certificatePem });
    for (const tls of [{ secureContext }, { checkServerIdentity: () => new Error("not pinned") }]) {
      const provider = redisProvider({ url: unverified(), driver, tls, commandTimeoutMs: 10_000 });
      await using locks = createLocks({ provider });
      await expect(locks.ping()).rejects.toMatchObject(UNTRUSTED);
    }
  });

  test.each([
    "rediss+cluster://127.0.0.1:1?ssl_cert_reqs=none",
    "redis+sentinel://127.0.0.1:1/main?ssl_cert_reqs=none",
    "rediss+sentinel://127.0.0.1:1/main?sentinelPassword=a?ssl_cert_reqs=none",
  ])("is refused in %s, which leads to further servers", (url) => {
    expect(() => redisProvider({ url, driver })).toThrow("applies only to a single server");
  });

  test("does not affect another URL of the same server", async () => {
    await using locks = await connectLocks({ url: unverified(), driver, ...PATIENCE }, { env: {} });
    await locks.ping();
    const url = `rediss://${LOGIN}${at(redis)}`;
    expect(await refusal({ url, driver, ...PATIENCE })).toMatchObject(UNTRUSTED);
  });

  test("does not affect the other servers of Redlock", async () => {
    await using first = await startRedis({ tls: true });
    await using verified = await startRedis({ tls: true });
    await using last = await startRedis({ tls: true });
    const urls = [
      `rediss://${at(first)}?ssl_cert_reqs=none`,
      `rediss://${at(verified)}`,
      `rediss://${at(last)}?ssl_cert_reqs=none`,
    ];
    const votes = { restartGuardMs: 0, memberTimeoutMs: 5_000 };
    const config = { url: "redlock:", urls, driver, ...votes, ...PATIENCE };
    await using locks = await connectLocks(config, { env: {} });
    expect(await locks.using("mixed", () => "held")).toBe("held");
    const untrusted = (await locks.doctor()).filter(({ what }) => /cannot vote/.test(what));
    expect(untrusted).toMatchObject([{ what: expect.stringContaining(at(verified)) }]);
    expect(await verified.command("DBSIZE")).toBe(0);
  });
});

test("etcds uses TLS with a client certificate from variables", async () => {
  const { ca, cert, key } = etcd.trust ?? {};
  const tls = { ca: "${CA}", cert: "${CERT}", key: "${KEY}" };
  const env = { CA: ca, CERT: cert, KEY: key };
  await expectExclusion({ url: `etcds://${at(etcd)}`, tls, ...PATIENCE }, env);
});

describe("postgres", () => {
  const isEncrypted = async () => {
    const rows = await postgres.query(
      "SELECT ssl FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE application_name = 'here'",
    );
    return rows.map(({ ssl }) => ssl);
  };
  const url = (query = "") => `${postgres.url}?commandTimeoutMs=10000&applicationName=here${query}`;

  test.each<[string, () => ConfigInput]>([
    ["sslrootcert", () => url(`&sslmode=verify-full&sslrootcert=${fileOf(postgres.ca)}`)],
    ["sslmode=no-verify", () => url("&sslmode=no-verify")],
    [
      "sslmode=require as in libpq, with Prisma's sslaccept",
      () => url("&sslmode=require&uselibpqcompat=true&sslaccept=accept_invalid_certs"),
    ],
    ["tls", () => ({ url: url(), tls: { ca: postgres.ca } })],
    ["sslmode with tls", () => ({ url: url("&sslmode=verify-full"), tls: { ca: postgres.ca } })],
  ])("is encrypted by %s", async (_how, config) => {
    await using locks = await connectLocks(config());
    await locks.using("secret", async () => {
      expect(await isEncrypted()).toContain(true);
      expect(await isEncrypted()).not.toContain(false);
    });
    await expectExclusion(config());
  });

  test("with an untrusted CA grants nothing", async () => {
    expect(await refusal(url("&sslmode=verify-full&unavailableMs=300"))).toMatchObject({
      outcome: "not-applied",
    });
    // The server processes of earlier tests exit after their clients have closed.
    await expect.poll(isEncrypted).toEqual([]);
  });

  test("sslaccept=accept_invalid_certs does not disable the check against sslrootcert", async () => {
    const other = fileOf((await createCertificate(["other.test"])).certificatePem);
    const query = `&sslmode=require&sslaccept=accept_invalid_certs&sslrootcert=${other}`;
    expect(await refusal(url(query))).toMatchObject({
      message: expect.stringContaining("untrusted authority"),
    });
  });

  test("ssl=false connects without TLS", async () => {
    await using locks = await connectLocks(url("&ssl=false"));
    expect(await locks.using("plain", isEncrypted)).toContain(false);
  });

  test.each(["channel_binding=require", "gssencmode=require"])(
    "%s does not connect without encryption",
    async (parameter) => {
      const attempt = connectLocks(url(`&${parameter}&sslmode=disable`));
      await expect(attempt).rejects.toThrow(parameter.replace("=require", " requires"));
    },
  );

  test("blockedMsMax is refused if only pg.defaults enables TLS or selects the database", async () => {
    // Each file starts with an empty registry, and an adapter that an earlier file has loaded does not register again.
    await import(new URL("../../postgres/dist/index.js?again", import.meta.url).href);
    const pg = createRequire(import.meta.url)("pg");
    const original = { ...pg.defaults };
    // This also calls the setter `parseInt8`, which resets the parser for bigint columns.
    onTestFinished(() => void Object.assign(pg.defaults, original));
    pg.types.setTypeParser(pg.types.builtins.INT8, BigInt);
    const thread = { blockedMsMax: 60_000 };
    const changes = { ssl: { ca: postgres.ca }, database: "other" };
    Object.assign(pg.defaults, changes);
    const tls = { ca: postgres.ca };
    const withoutDatabase = { url: url().replace(/\/\w*\?/, "?"), tls };
    const bridge = `bridge:?id=a&from=memory:&to=${encodeURIComponent(url())}`;
    for (const config of [url(), postgres.url.replace(":", "+table:"), withoutDatabase, bridge]) {
      await expect(connectLocks(config, thread)).rejects.toMatchObject({
        code: "CONFIG_INVALID",
        message: expect.stringContaining("cannot use pg.defaults"),
      });
    }
    expect(pg.defaults).toMatchObject(changes);
    await using locks = await connectLocks({ url: url(), tls }, thread);
    expect(await locks.using("secret", isEncrypted)).toContain(true);
    expect(pg.types.getTypeParser(pg.types.builtins.INT8)).toBe(BigInt);
    // With this setting, the driver throws when the check removes the default TLS settings.
    pg.defaults.sslnegotiation = "direct";
    await expect(connectLocks(url(), thread)).rejects.toThrow("cannot use pg.defaults");
  });

  test("rejects tls beside sslmode=disable", async () => {
    const config = { url: url("&sslmode=disable"), tls: { ca: postgres.ca } };
    await expect(connectLocks(config)).rejects.toMatchObject({
      code: "CONFIG_INVALID",
      message: expect.stringContaining("tls"),
    });
  });
});

test.each<[string, () => [string, string | undefined]]>([
  ["rediss", () => [`rediss://${LOGIN}${at(redis)}?${SLOW}`, redis.ca]],
  ["postgres", () => [`${postgres.url}?sslmode=verify-full&${SLOW}`, postgres.ca]],
])("with only a URL, %s trusts the certificates in NODE_EXTRA_CA_CERTS", async (_scheme, where) => {
  const [url, ca] = where();
  const here = fileURLToPath(new URL("../dist/index.js", import.meta.url));
  const program = `import { connectLocks } from ${JSON.stringify(here)};
const locks = await connectLocks();
console.log(await locks.using("extra", () => "held"));
await locks.close();`;
  const file = path.join(folder, "extra.mjs");
  writeFileSync(file, program);
  const env = { ...process.env, HOLDFAST_URL: url, NODE_EXTRA_CA_CERTS: fileOf(ca) };
  const options = { env, timeout: RUN_MS_MAX };
  const { stdout } = await promisify(execFile)(process.execPath, [file], options);
  expect(stdout).toBe("held\n");
});

test("redis+unix connects to a socket", async () => {
  await using server = await startRedis({ password: PASSWORD, unixSocket: true });
  const login = `password=${encodeURIComponent(PASSWORD)}&db=2`;
  await expectExclusion(`redis+unix://${server.socketPath}?${login}&commandTimeoutMs=10000`);
  const raw = await server.connect({ password: PASSWORD });
  await raw.command("SELECT", 2);
  // Only the fencing counter remains.
  expect(await raw.command("DBSIZE")).toBeGreaterThan(0);
  raw.close();
});
