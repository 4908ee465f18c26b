import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type Certificate, createCertificate } from "@holdfast/test-servers";

/** Serves as the private authority, and as the certificate of servers and clients on `localhost` and 127.0.0.1. */
export const CERTIFICATE: Certificate = await createCertificate();
/** Matches the host name, but not the IP address. */
export const NAME_CERTIFICATE: Certificate = await createCertificate(["localhost"]);

type Pems = Readonly<Record<"ca" | "cert" | "key", string>>;

const { certificatePem: ca, keyPem: key } = CERTIFICATE;
export const TRUST: Pick<Pems, "ca"> = { ca };
export const IDENTITY: Pems = { ca, cert: ca, key };

const folder = mkdtempSync(path.join(tmpdir(), "holdfast-setups-"));
process.once("exit", () => rmSync(folder, { recursive: true, force: true }));

export function writeFile(name: string, text: string): string {
  writeFileSync(path.join(folder, name), text);
  return path.join(folder, name);
}

/** The values of the placeholders in a row's URL. */
export const FILES: Readonly<Record<string, string>> = {
  CA: writeFile("ca.pem", ca),
  KEY: writeFile("key.pem", key),
  BOTH: writeFile("both.pem", `${ca}${key}`),
};
