import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer } from "node:tls";
import { createCertificate } from "@holdfast/test-servers";
import { expect, onTestFinished, test } from "vitest";
import { mongodb } from "../src/index.ts";

test("an untrusted certificate is a permanent error that names the option", async () => {
  // Loading the driver counts toward connectTimeoutMs, and the driver must give up first.
  await import("mongodb");
  const { certificatePem: cert, keyPem: key } = await createCertificate();
  const server = createServer({ cert, key }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const url = `mongodb://127.0.0.1:${port}/shop?tls=true`;
  await using provider = mongodb({ url, connectTimeoutMs: 5_000 });
  await expect(provider.ping?.()).rejects.toMatchObject({
    code: "BACKEND_REJECTED",
    message: expect.stringContaining("tls.ca"),
  });
});
