import { type KubernetesServer, startKubernetes } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { doctorOf, expectAdvice, expectSuccess, schemaOf } from "./advice.ts";
import { FILES, NAME_CERTIFICATE, TRUST, writeFile } from "./certificates.ts";
import { rowsOf, testRows } from "./table.ts";
import { startTlsProxy } from "./tls-proxy.ts";

let api: KubernetesServer;
const KUBECONFIG = writeFile("kubeconfig", "");
const CERTIFIED = { "client-certificate": FILES["CA"], "client-key": FILES["KEY"] };

async function applyRole(namespace: string): Promise<void> {
  const path = `/apis/rbac.authorization.k8s.io/v1/namespaces/${namespace}/roles`;
  const body = await schemaOf(`kubernetes://${namespace}?kubeconfig=${KUBECONFIG}`);
  await api.send({ method: "POST", path, body });
  await api.bindRole(namespace, "holdfast-locks", "locker");
}

async function createNamespace(name: string): Promise<void> {
  await api.send({ method: "POST", path: "/api/v1/namespaces", body: { metadata: { name } } });
}

beforeAll(async () => {
  api = await startKubernetes({ clientCa: TRUST.ca });
  writeFile("kubeconfig", api.kubeconfig({ token: "locker" }));
  await createNamespace("locks");
  await applyRole("locks");
  // The user of a client certificate is its common name.
  await api.bindRole("locks", "holdfast-locks", "localhost");
  writeFile("certified", api.kubeconfig(CERTIFIED));
});

afterAll(async () => {
  await api?.stop();
  await api?.etcd.stop();
});

const base = `kubernetes://locks?kubeconfig=${KUBECONFIG}`;
const target = { base, server: () => api.address };

describe("parameters", () => {
  testRows(target, [
    ...rowsOf(
      "refused",
      "server=http://127.0.0.1:<PORT> context=other insecure-skip-tls-verify=true token=x tls=true",
    ),
    [base, /^CONFIG_INVALID: .*tls/, { tls: TRUST }],
  ]);
});

describe("a private authority", () => {
  testRows(
    target,
    rowsOf(
      "encrypted",
      "server=https://127.0.0.1:<PORT> context=test&server=https://localhost:<PORT>",
    ),
  );
});

describe("a client certificate", () => {
  testRows(
    { ...target, base: `kubernetes://locks?kubeconfig=${writeFile("certified", "")}` },
    rowsOf("encrypted", "server=https://127.0.0.1:<PORT> server=https://localhost:<PORT>"),
  );
});

describe("advice", () => {
  function urlWith(cluster: object, user: object = { token: "locker" }): string {
    const config = JSON.parse(api.kubeconfig(user));
    config.clusters[0].cluster = { server: api.url, ...cluster };
    return `kubernetes://locks?kubeconfig=${writeFile("changed", JSON.stringify(config))}`;
  }

  test("the authority and a token are set in the kubeconfig", async () => {
    const trust = { "certificate-authority": writeFile("api.pem", api.ca) };
    await expectAdvice(urlWith({}), "set certificate-authority in the kubeconfig");
    expect(await doctorOf(urlWith({ "insecure-skip-tls-verify": true }))).toContain(
      "set certificate-authority",
    );
    await expectAdvice(urlWith(trust, {}), "set a token");
    await expectSuccess(urlWith(trust));
    expect(await doctorOf(urlWith(trust))).toBe("");
  });

  test("a client certificate or an exec plugin replaces missing or wrong credentials", async () => {
    const urlAs = (user: object): string =>
      urlWith({ "certificate-authority-data": btoa(api.ca) }, user);
    const otherKey = { "client-key": writeFile("other.key", NAME_CERTIFICATE.keyPem) };
    const otherCertificate = {
      "client-certificate": writeFile("other.pem", NAME_CERTIFICATE.certificatePem),
    };
    await expectAdvice(urlAs({}), "a client certificate or an exec plugin in the kubeconfig");
    await expectAdvice(
      urlAs({ ...CERTIFIED, ...otherKey }),
      /client-certificate and client-key must be .* in PEM files/,
    );
    await expectAdvice(urlAs({ ...otherCertificate, ...otherKey }), "check the kubeconfig");
    await expectSuccess(urlAs(CERTIFIED));

    const exec = { command: "echo", args: ['{"status":{"token":"locker"}}'] };
    await expectAdvice(urlAs({ exec: { ...exec, command: "/missing" } }), "check the exec plugin");
    await expectSuccess(urlAs({ exec }));
  });

  test("a proxy that requires a client certificate accepts one beside the token", async () => {
    await using proxy = await startTlsProxy(api.address, { requestCert: true, targetCa: api.ca });
    const server = `https://127.0.0.1:${proxy.address.port}`;
    const cluster = { server, "certificate-authority": FILES["CA"] };
    await expectAdvice(urlWith(cluster), "set the kubeconfig's client-certificate and client-key");
    await expectSuccess(urlWith(cluster, { token: "locker", ...CERTIFIED }));
  });

  test("a missing namespace is created", async () => {
    const kubeconfig = writeFile("admin", api.kubeconfig({ token: "admin" }));
    const url = `kubernetes://missing?kubeconfig=${kubeconfig}`;
    await expectAdvice(url, "check the namespace");
    expect(await doctorOf(url)).toContain("create the namespace");
    await createNamespace("missing");
    await expectSuccess(url);
    expect(await doctorOf(url)).toBe("");
  });

  test("the Role that holdfast schema prints is enough", async () => {
    const url = base.replace("//locks", "//other");
    await createNamespace("other");
    await expectAdvice(url, "apply and bind the Role that holdfast schema prints");
    expect(await doctorOf(url)).toContain("apply the Role that holdfast schema prints");
    await applyRole("other");
    await expectSuccess(url);
  });
});
