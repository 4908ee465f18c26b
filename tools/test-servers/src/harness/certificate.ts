import { isIP } from "node:net";

export interface Certificate {
  readonly certificatePem: string;
  readonly keyPem: string;
}

/** Validity begins in the past, so that a container whose clock is behind accepts the certificate. */
const BACKDATED_MS = 60 * 60 * 1_000;

/** Creates a CA certificate for the given host names and IP addresses. Without `issuer`, it is self-signed. */
export async function createCertificate(
  hosts: readonly string[] = ["localhost", "127.0.0.1"],
  issuer?: Certificate,
): Promise<Certificate> {
  const { generate } = await import("selfsigned");
  const pems = await generate([{ name: "commonName", value: hosts[0] ?? "" }], {
    keyType: "ec",
    algorithm: "sha256",
    notBeforeDate: new Date(Date.now() - BACKDATED_MS),
    ...(issuer && { ca: { cert: issuer.certificatePem, key: issuer.keyPem } }),
    extensions: [
      { name: "basicConstraints", cA: true },
      {
        name: "subjectAltName",
        altNames: hosts.map((host) =>
          isIP(host) ? { type: 7, ip: host } : { type: 2, value: host },
        ),
      },
    ],
  });
  // The final line break lets callers concatenate certificates.
  return { certificatePem: `${pems.cert.trimEnd()}\n`, keyPem: pems.private };
}
