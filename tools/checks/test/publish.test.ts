import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { writeJson } from "../../../scripts/workspace.mjs";
import { pack } from "../release/pack.mjs";
import { publish } from "../release/publish.mjs";

const NAME = "@holdfast/sample";

/** Publishes version 1.0.0 with the real npm, to a loopback registry that has only the version `existing`. */
async function release({ flags = [] as string[], env = {}, existing = "0.0.1" }) {
  let uploadCount = 0;
  const server = createServer((request, response) => {
    if (request.method === "PUT") uploadCount += 1;
    const versions = { [existing]: { name: NAME, version: existing, dist: {} } };
    const packument = { name: NAME, "dist-tags": { latest: existing }, versions };
    request.resume().on("end", () => response.end(JSON.stringify(packument)));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-publish-"));
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(async () => {
    stderr.mockRestore();
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
    await once(server.close(), "close");
  });
  vi.stubEnv("npm_config_cache", path.join(folder, "cache"));
  vi.stubEnv("npm_config_update_notifier", "false");
  writeJson(path.join(folder, "sample", "package.json"), { name: NAME, version: "1.0.0" });
  const packages = await pack([path.join(folder, "sample")], folder);
  for (const [name, value] of Object.entries<string>(env)) vi.stubEnv(name, value);
  await publish(`http://${host}/`, [`--//${host}/:_authToken=anonymous`, ...flags], packages);
  return { uploadCount, output: stderr.mock.calls.map(([text]) => text).join("") };
}

test.each([{ flags: ["--dry-run"] }, { env: { npm_config_dry_run: "true" } }])(
  "a dry run with %j uploads nothing, and does not report a publication",
  async (options) => {
    expect(await release(options)).toEqual({
      uploadCount: 0,
      output: `holdfast: ${NAME}@1.0.0: dry run, nothing was uploaded\n`,
    });
  },
);

test("a version is published if the registry has only the placeholder", async () => {
  expect(await release({ flags: ["--dry-run=false"] })).toEqual({
    uploadCount: 1,
    output: `holdfast: ${NAME}@1.0.0: published\n`,
  });
});

test("a version that the registry has is skipped", async () => {
  expect(await release({ existing: "1.0.0" })).toEqual({
    uploadCount: 0,
    output: `holdfast: ${NAME}@1.0.0: skipped, because the registry has this version\n`,
  });
});
