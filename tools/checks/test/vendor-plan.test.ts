import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { vendor } from "../release/vendor.mjs";
import { installCommand, vendorPlan } from "../release/vendor-plan.mjs";

function projectWith(manifest?: string): string {
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-vendor-plan-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  if (manifest !== undefined) writeFileSync(path.join(folder, "package.json"), manifest);
  return folder;
}

function planFor(names: string[], manifest?: object) {
  const { packages, drivers } = vendorPlan(projectWith(JSON.stringify(manifest)), names);
  return { ids: packages.map(({ id }) => id), drivers };
}

test("a name selects core, config, the package, its peers and a driver", () => {
  expect(planFor(["redlock", "redlock"])).toEqual({
    ids: ["config", "core", "redis", "redlock"],
    drivers: [expect.stringMatching(/^ioredis@\d+$/)],
  });
});

test("a pinned driver is installed in exactly that version", () => {
  expect(planFor(["zookeeper"]).drivers).toEqual(["node-zookeeper-client@1.1.3"]);
});

test("a project's packages are written again, and its own driver is kept", () => {
  const manifest = {
    dependencies: { "@holdfast/redis": "file:holdfast-redis.tgz", redis: "^4.7.0" },
    devDependencies: { "@holdfast/cli": "file:holdfast-cli.tgz" },
  };
  expect(planFor(["postgres"], manifest)).toEqual({
    ids: ["cli", "config", "core", "postgres", "redis"],
    drivers: [expect.stringMatching(/^pg@\d+$/)],
  });
});

test("an invalid manifest is reported with its path", () => {
  const project = projectWith("{");
  expect(() => vendorPlan(project, ["core"])).toThrow(path.join(project, "package.json"));
});

test.each([
  [["app", "redis", "pg"], /^unknown package "pg"; expected cli, .*postgres, redis/],
  [["redis", "postgres"], /folder must come before the packages/],
  [["--help"], /^usage: .*\npackages: cli, /],
])("vendor %j is rejected before anything is written", async (args, message) => {
  const cwd = projectWith();
  vi.stubEnv("INIT_CWD", cwd);
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(vendor(args)).rejects.toThrow(message);
  expect(readdirSync(cwd)).toEqual([]);
});

test.skipIf(process.platform === "win32").each(["../app", "./app", "../Ann's $HOME app"])(
  "a POSIX shell passes the folder %s to npm as a path",
  (folder) => {
    const project = path.resolve("/a/clone", folder);
    const installation = { project, tarballs: [`${project}/a.tgz`], drivers: ["pg@8"] };
    const script = `printf '%s|' ${installCommand(installation, "/a/clone")}`;
    expect(execFileSync("sh", ["-c", script], { encoding: "utf8" })).toBe(
      `npm|install|--prefix|${folder}|${folder}/a.tgz|pg@8|`,
    );
  },
);
