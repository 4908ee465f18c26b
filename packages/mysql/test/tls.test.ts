import { locksOn } from "@holdfast/table-tests";
import {
  type Certificate,
  createCertificate,
  mariadbKind,
  startMysql,
} from "@holdfast/test-servers";
import { expect, onTestFinished, test } from "vitest";
import { mysql } from "../src/index.ts";

/** Starts a server, and returns a function that pings it by its IP address. */
async function pingerOf(certificate?: Certificate): Promise<(mode: string) => Promise<void>> {
  const server = await startMysql(mariadbKind, certificate && { certificate });
  onTestFinished(() => server.stop());
  const url = server.url.replace("localhost", "127.0.0.1");
  const options = certificate && { tls: { ca: certificate.certificatePem } };
  return (mode) => locksOn(mysql({ url: `${url}?ssl-mode=${mode}`, ...options })).ping();
}

test("a certificate for the server's IP address is accepted", async () => {
  const ping = await pingerOf(await createCertificate(["127.0.0.1"]));
  await expect(ping("VERIFY_IDENTITY")).resolves.toBeUndefined();
});

test("a certificate for localhost does not match an IP address", async () => {
  const ping = await pingerOf(await createCertificate(["localhost"]));
  await expect(ping("VERIFY_IDENTITY")).rejects.toMatchObject({ code: "BACKEND_REJECTED" });
  await ping("VERIFY_CA");
});

test("only ssl-mode=PREFERRED connects to a server without TLS", async () => {
  const ping = await pingerOf();
  await ping("PREFERRED");
  await expect(ping("PREFERRED&ssl_mode=required")).rejects.toThrow("does not support TLS");
});
