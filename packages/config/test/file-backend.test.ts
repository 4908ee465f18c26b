import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { createLocks, file, withPrefix } from "@holdfast/core";
import { expect, onTestFinished, test } from "vitest";
import { type ConfigInput, connectLocks, connectProvider } from "../src/index.ts";

function project() {
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-file-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function locationOf(input: ConfigInput, cwd: string) {
  const { locationId, provider } = await connectProvider(input, { cwd });
  await provider[Symbol.asyncDispose]();
  return locationId;
}

test.each([
  "file:./my%20locks",
  "file:my%20locks",
  "file:?folder=my%20locks",
  { url: "file:", folder: "./my locks" },
])("%j starts at the configuration file, not the working directory", async (main) => {
  const root = project();
  const cwd = path.join(root, "job");
  mkdirSync(cwd);
  writeFileSync(path.join(root, "holdfast.config.json"), JSON.stringify({ backends: { main } }));
  await using locks = await connectLocks(undefined, { cwd, env: {} });
  await using others = createLocks({ provider: file({ folder: path.join(root, "my locks") }) });
  await using _lease = await locks.acquire("a");
  expect(await others.tryAcquire("a")).toBeUndefined();
});

test("without a file, a relative path starts at the working directory, also in a quorum", async () => {
  const cwd = project();
  const member = ["file:a", "file:b", "file:c"];
  await using locks = await connectLocks({ url: "quorum:", member, fencing: false }, { cwd });
  await locks.ping();
  await expect.poll(() => ["a", "b", "c"].every((it) => existsSync(path.join(cwd, it)))).toBe(true);
});

test("locationId identifies the folder and the prefix, however they are written", async () => {
  const [one, other] = [project(), project()];
  const absolute = await locationOf(pathToFileURL(path.join(one, "locks")).href, other);
  expect(await locationOf("file:./locks", one)).toBe(absolute);
  expect(await locationOf({ url: "file:", folder: path.join(one, "locks") }, other)).toBe(absolute);
  expect(await locationOf("file:./locks", other)).not.toBe(absolute);
  expect(await locationOf("file:./locks?prefix=a:", one)).not.toBe(absolute);
});

test("a prefix separates projects in one folder, as withPrefix does", async () => {
  const folder = project();
  await using shop = await connectLocks({ url: "file:", folder, prefix: "shop:" });
  await using blog = await connectLocks({ url: "file:", folder, prefix: "blog:" });
  await using inCode = createLocks({ provider: withPrefix(file({ folder }), "shop:") });
  await using _lease = await shop.acquire("a");
  expect(await blog.using("a", () => "free", { waitMs: 0 })).toBe("free");
  expect(await inCode.tryAcquire("a")).toBeUndefined();
});

test.each([
  ["file://host/locks", "is not a local path; expected file:, file:./path or file:///path"],
  ["file://./locks", "is not a local path"],
  ["file:./a?folder=b", "has both a path and the folder option"],
  ["file:~/locks", "use the full path of the home folder"],
  ["file:?folder=", "url.folder is"],
  [`file:?prefix=${"é".repeat(33)}`, "at most 64 bytes"],
])("%s is rejected", async (url, message) => {
  await expect(connectProvider(url)).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining(message),
  });
});
