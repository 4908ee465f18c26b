import {
  startZookeeper,
  startZookeeperEnsemble,
  type ZookeeperServer,
} from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, test } from "vitest";
import { expectAdvice, expectSuccess } from "./advice.ts";
import { TRUST } from "./certificates.ts";
import { rowsOf, testRows } from "./table.ts";

let server: ZookeeperServer;

beforeAll(async () => {
  server = await startZookeeper();
});

afterAll(() => server?.stop());

// The driver has no TLS, so every setting that asks for it must be refused.
describe("parameters", () => {
  testRows({ base: "zookeeper://127.0.0.1:<PORT>", server: () => server.address }, [
    ...rowsOf(
      "plain",
      "prefix=jobs acl=open zk://localhost:<PORT> zookeeper://app:pw@localhost:<PORT>",
    ),
    ...rowsOf(
      "refused",
      "ssl=true tls=true secure=true zookeeper.client.secure=true sessionTimeout=30000",
    ),
    ["zookeeper://localhost:<PORT>", /^CONFIG_INVALID: .*tls/, { tls: TRUST }],
  ]);
});

test("a denied user locks with the credentials of the prefix node's creator", async () => {
  const urlOf = (login: string): string =>
    `zookeeper://${login}127.0.0.1:${server.port}?prefix=private`;
  await expectSuccess(urlOf("app:pw@"));
  await expectAdvice(urlOf(""), "check the user name, the password and the ACLs");
  await expectSuccess(urlOf("app:pw@"));
});

describe("a server that requires authentication", () => {
  const ACCEPTS_BOTH = {
    "authProvider.1": "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
    "enforce.auth.enabled": true,
    "enforce.auth.schemes": "sasl,digest",
  };

  test.each([
    ["list digest in enforce.auth.schemes", { "enforce.auth.schemes": "sasl" }],
    ["unset sessionRequireClientSASLAuth", { sessionRequireClientSASLAuth: true }],
    [
      "enable digest authentication",
      { "DigestAuthenticationProvider.enabled": false, "enforce.auth.enabled": false },
    ],
  ])("the error advises to %s", async (advice, setting) => {
    await using strict = await startZookeeper({ config: { ...ACCEPTS_BOTH, ...setting } });
    await expectAdvice(`zookeeper://app:pw@127.0.0.1:${strict.port}`, advice);
  });

  test("a user name and password work once the server follows that advice", async () => {
    await using both = await startZookeeper({ config: ACCEPTS_BOTH });
    await expectAdvice(`zookeeper://127.0.0.1:${both.port}`, "set a user name and password");
    await expectSuccess(`zookeeper://app:pw@127.0.0.1:${both.port}`);
  });
});

test("an ensemble whose leader lacks digest authentication works once every server has it", async () => {
  const DIGEST = "DigestAuthenticationProvider.enabled";
  const start = (isEnabled: boolean) =>
    startZookeeperEnsemble({ config: { [DIGEST]: isEnabled }, followerConfig: { [DIGEST]: true } });
  const urlOf = ([follower]: readonly ZookeeperServer[]): string =>
    `zookeeper://app:pw@127.0.0.1:${follower?.port}`;
  {
    await using mixed = await start(false);
    await expectAdvice(
      urlOf(mixed.members),
      /INVALID_ACL: .*enable digest authentication on every server/,
    );
  }
  await using uniform = await start(true);
  await expectSuccess(urlOf(uniform.members));
});
