import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { type Finished, Holdfast, MAIN } from "./holdfast.ts";

const folder = mkdtempSync(path.join(tmpdir(), "holdfast-permissions-"));
afterAll(() => rmSync(folder, { recursive: true }));

const READ_ONLY = ["--permission", "--allow-fs-read=*"];
const READ_WRITE = [...READ_ONLY, "--allow-fs-write=*"];

function holdfastWith(flags: readonly string[], args: readonly string[]): Promise<Finished> {
  const options = { url: `file:${folder}` };
  return new Holdfast(process.execPath, [...flags, MAIN, ...args], options).finished();
}

test("run names --allow-child-process, and leaves no minimum hold for the job that it did not start", async () => {
  const job = ["run", "job", "--no-wait", "--min-hold", "1m", "--", "echo", "ran"];
  const denied = await holdfastWith(READ_WRITE, job);
  expect(denied).toMatchObject({ code: 64, stdout: "" });
  expect(denied.stderr).toContain("start Node.js with --allow-child-process");
  const allowed = await holdfastWith([...READ_WRITE, "--allow-child-process"], job);
  expect(allowed).toMatchObject({ code: 0, stdout: "ran\n" });
});

test("run works under --permission-audit", async () => {
  const audited = await holdfastWith(["--permission-audit"], ["run", "audit", "--", "echo", "ran"]);
  expect(audited).toMatchObject({ code: 0, stdout: "ran\n" });
});

test("acquire names the flag that its ticket file needs", async () => {
  const ticket = path.join(folder, "ticket");
  const denied = await holdfastWith(READ_ONLY, ["acquire", "a", "--ttl", "5s", "--ticket", ticket]);
  expect(denied.stderr).toContain(`--allow-fs-write for ${ticket}`);
});
