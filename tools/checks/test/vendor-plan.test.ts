import { execFileSync, execSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { writeJson } from "../../../scripts/workspace.mjs";
import { pack } from "../release/pack.mjs";
import { ensureManifest, vendor } from "../release/vendor.mjs";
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
  expect(planFor(["zookeeper"]).drivers).toEqual(["node-zookeeper-client@1.2.1"]);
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
  "a POSIX shell runs npm in the folder %s",
  (folder) => {
    const project = path.resolve("/a/clone", folder);
    const installation = { project, tarballs: [`${project}/a.tgz`], drivers: ["pg@8"] };
    const stubs = `cd() { printf '%s|' cd "$@"; }; npm() { printf '%s|' npm "$@"; }`;
    const script = `${stubs}; ${installCommand(installation, "/a/clone")}`;
    expect(execFileSync("sh", ["-c", script], { encoding: "utf8" })).toBe(
      `cd|${folder}|npm|install|./a.tgz|pg@8|`,
    );
  },
);

/** Installs a small tarball with the printed command, into the folder `app` of a project with this manifest. */
async function installBelow(manifest: object): Promise<string> {
  const root = projectWith(JSON.stringify(manifest));
  const project = path.join(root, "app");
  const source = projectWith(JSON.stringify({ name: "sample", version: "1.0.0" }));
  const tarballs = (await pack([source], project)).map(({ tarball }) => tarball);
  if ("workspaces" in manifest) writeJson(path.join(project, "package.json"), { name: "app" });
  ensureManifest(project);
  const env = { ...process.env, npm_config_offline: "true", npm_config_audit: "false" };
  // On Windows, `execSync` runs only the first line.
  const command = installCommand({ project, tarballs, drivers: [] }, source).replace("\n", " && ");
  execSync(command, { cwd: source, env });
  return root;
}

test("in an npm workspace, the command updates only the root's lock file", async () => {
  const root = await installBelow({ workspaces: ["app"] });
  expect(existsSync(path.join(root, "app/package-lock.json"))).toBe(false);
  expect(readFileSync(path.join(root, "package-lock.json"), "utf8")).toContain("app/sample.tgz");
});

test("in a new folder inside another project, the command leaves that project alone", async () => {
  const root = await installBelow({});
  expect(existsSync(path.join(root, "app/node_modules/sample"))).toBe(true);
  expect(readdirSync(root)).toEqual(["app", "package.json"]);
});

test("the second line installs nothing into the clone if the first has failed", async () => {
  const clone = projectWith(JSON.stringify({ name: "sample", version: "1.0.0" }));
  const project = projectWith("{}");
  const tarballs = (await pack([clone], project)).map(({ tarball }) => tarball);
  const [, install = ""] = installCommand({ project, tarballs, drivers: [] }, clone).split("\n");
  expect(() => execSync(`${install} --offline`, { cwd: clone, stdio: "pipe" })).toThrow("ENOENT");
  expect(readdirSync(clone)).toEqual(["package.json"]);
});
