import { type DynaliteServer, startDynalite } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, test } from "vitest";
import { expectAdvice, expectSuccess } from "./advice.ts";
import { FILES, TRUST } from "./certificates.ts";
import { rowsOf, testRows, testTlsRows } from "./table.ts";
import { startTlsProxy, type TlsProxy } from "./tls-proxy.ts";

let server: DynaliteServer;
let secure: TlsProxy;

const TABLE = "dynamodb://dummy:dummy@holdfast_locks";
const urlOf = (query: string): string =>
  `${TABLE}?endpoint=http://127.0.0.1:${server.port}&${query}`;

beforeAll(async () => {
  server = await startDynalite();
  secure = await startTlsProxy(server.address);
  await expectSuccess(urlOf("region=local&createTable=true"));
});

afterAll(async () => {
  await secure?.[Symbol.asyncDispose]();
  await server?.stop();
});

describe("parameters", () => {
  const base = `${TABLE}?region=local&endpoint=http://127.0.0.1:<PORT>`;
  testRows({ base, server: () => server.address }, [
    ...rowsOf("plain", "createTable=false skewMs=0"),
    ...rowsOf("refused", "ssl=true tls=true profile=other sessionToken=x"),
    [base, /^CONFIG_INVALID: .*tls/, { tls: TRUST }],
  ]);
});

describe("a private authority", () => {
  const address = () => secure.address;
  testTlsRows({ base: `${TABLE}?region=local`, server: address }, [
    ["endpoint=https://127.0.0.1:<PORT>", /^BACKEND_REJECTED: .*NODE_EXTRA_CA_CERTS/],
  ]);
  testTlsRows(
    { base: `${TABLE}?region=local`, server: address, env: { NODE_EXTRA_CA_CERTS: FILES["CA"] } },
    rowsOf("encrypted", "endpoint=https://127.0.0.1:<PORT> endpoint=https://localhost:<PORT>"),
  );
});

test("a missing table is created with the option that its error names", async () => {
  const url = urlOf("region=local").replace("holdfast_locks", "missing");
  await expectAdvice(url, "set createTable=true");
  await expectSuccess(`${url}&createTable=true`);
});
