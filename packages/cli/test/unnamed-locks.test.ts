import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { connectLocks } from "@holdfast/config";
import { expect, onTestFinished, test } from "vitest";
import { holdfast } from "./holdfast.ts";

test("list with a prefix reports the unnamed locks that it omits, on stderr", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-unnamed-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const url = pathToFileURL(folder).href;
  await using locks = await connectLocks(url);
  await using _unnamed = await locks.acquire("orders/1", { ttlMs: 60_000, renew: false });
  // Earlier versions write no name into the record.
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const record = path.join(folder, files.find((name) => /[0-9a-f]{32}\./.test(name)) ?? "");
  writeFileSync(record, readFileSync(record, "utf8").replace(/\n.*/s, "\n"));
  await using _named = await locks.acquire("orders/2");

  const { code, stdout, stderr } = await holdfast(["list", "orders/", "--json"], { url });
  expect([code, JSON.parse(stdout).name]).toEqual([0, "orders/2"]);
  expect(stderr).toContain("omitted 1 held lock whose name is unknown");
  expect(await holdfast(["list"], { url })).toMatchObject({
    stdout: expect.stringContaining("(hash "),
    stderr: "",
  });
});
