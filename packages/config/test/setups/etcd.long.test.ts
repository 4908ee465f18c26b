import { type EtcdServer, startEtcd } from "@holdfast/test-servers";
import { Etcd3 } from "etcd3";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { doctorOf, expectAdvice, expectSuccess } from "./advice.ts";
import { CERTIFICATE, IDENTITY, TRUST } from "./certificates.ts";
import { rowsOf, testRows } from "./table.ts";

let plain: EtcdServer;
let secure: EtcdServer;
let strict: EtcdServer;

beforeAll(async () => {
  [plain, secure, strict] = await Promise.all([
    startEtcd(),
    startEtcd({ tls: CERTIFICATE, args: ["--client-cert-auth=false", "--trusted-ca-file="] }),
    startEtcd({ tls: CERTIFICATE }),
  ]);
});

afterAll(() => Promise.all([plain, secure, strict].map((server) => server?.stop())));

const BY_ADDRESS = "etcds://127.0.0.1:<PORT>";
const BY_NAME = "etcds://localhost:<PORT>";

// etcd defines no URL parameters. These are flags of etcdctl, and the parameters of other backends.
describe("parameters", () => {
  testRows({ base: "etcd://127.0.0.1:<PORT>", server: () => plain.address }, [
    ["prefix=jobs", "plain"],
    ["etcd://localhost:<PORT>", "plain"],
    [
      "etcd://localhost:<PORT>",
      /^CONFIG_INVALID: .*an etcds:\/\/ URL; .* remove tls/,
      { tls: TRUST },
    ],
    ...rowsOf(
      "refused",
      "cacert=<CA> cert=<CA> key=<KEY> user=app insecure-transport=false dial-timeout=5s ssl=true tls=true",
    ),
  ]);
});

describe("a private authority", () => {
  testRows({ base: "", server: () => secure.address }, [
    [BY_ADDRESS, /^BACKEND_REJECTED: .*untrusted authority; set tls\.ca/],
    [BY_ADDRESS, "encrypted", { tls: TRUST }],
    [BY_NAME, "encrypted", { tls: TRUST }],
  ]);
});

describe("a required client certificate", () => {
  testRows({ base: "", server: () => strict.address }, [
    [BY_ADDRESS, /^BACKEND_REJECTED: .*set tls\.cert and tls\.key/, { tls: TRUST }],
    [BY_ADDRESS, /^CONFIG_INVALID: .*tls\.key must be/, { tls: { ...IDENTITY, key: "none" } }],
    [BY_ADDRESS, "encrypted", { tls: IDENTITY }],
    [BY_NAME, "encrypted", { tls: IDENTITY }],
  ]);
});

describe("advice", () => {
  test("the other scheme reaches a server with or without TLS", async () => {
    const advice = "(in a URL, etcds:// and etcd://)";
    await expectAdvice({ url: `etcd://127.0.0.1:${secure.port}`, unavailableMs: 1 }, advice);
    await expectSuccess({ url: `etcds://127.0.0.1:${secure.port}`, tls: TRUST });
    await expectAdvice({ url: `etcds://127.0.0.1:${plain.port}`, unavailableMs: 1 }, advice);
    await expectSuccess(`etcd://127.0.0.1:${plain.port}`);
  });

  test("credentials in the URL and the permission that doctor names are enough", async () => {
    await using server = await startEtcd();
    const urlOf = (login: string): string => `etcd://${login}127.0.0.1:${server.port}`;
    await expectAdvice(urlOf("app:pw@"), "remove the user and password from the URL");
    await expectSuccess(urlOf(""));

    const setup = new Etcd3({ hosts: server.url });
    for (const name of ["root", "app"]) {
      await setup.user(name).create("pw");
      await (await setup.role(name).create()).addUser(name);
    }
    await setup.auth.authEnable().finally(() => setup.close());
    await expectAdvice(urlOf(""), "set them in the URL");
    await expectAdvice(urlOf("app:pw@"), "run holdfast doctor");
    const [, prefix = ""] =
      /readwrite on the prefix (\S+)/.exec(await doctorOf(urlOf("app:pw@"))) ?? [];
    expect(prefix).toBe("holdfast/");

    const root = new Etcd3({ hosts: server.url, auth: { username: "root", password: "pw" } });
    await root
      .role("app")
      .grant({ permission: "Readwrite", range: root.range({ prefix }) })
      .finally(() => root.close());
    await expectSuccess(urlOf("app:pw@"));
  });
});
