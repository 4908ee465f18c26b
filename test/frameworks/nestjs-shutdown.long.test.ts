import { copyFileSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { writeJson, writeText } from "../../scripts/workspace.mjs";
import { freePort } from "../../tools/checks/gates/registry.mjs";
import { STEP_MS_MAX, useApplication } from "./application.ts";

const compilerOptions = {
  module: "nodenext",
  target: "ES2023",
  types: ["node"],
  rootDir: "src",
  outDir: "dist",
  strict: true,
  skipLibCheck: true,
  isolatedModules: true,
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
};

/** Replaces the placeholders in the manual's service with probes, and runs its cron job every second. */
const PROBES: Record<string, readonly (readonly [string | RegExp, string])[]> = {
  "orders.service.ts": [
    [/await .*Your work\./, "await probe.work(id);"],
    [/await .*Your work\./, "await probe.work(from, to);"],
  ],
  "reports.service.ts": [
    [/console.*Your work\./, "await probe.tick();"],
    ["EVERY_MINUTE", "EVERY_SECOND"],
    ["50_000", "1_000"],
  ],
  "main.ts": [["await app.listen", "await app.use(probe.countRequest).listen"]],
};

/** Applies the manual's instructions for an ES module project. */
function convertToEsModules(cwd: string) {
  writeJson(path.join(cwd, "package.json"), { private: true, type: "module" });
  for (const name of readdirSync(path.join(cwd, "src"))) {
    const file = path.join(cwd, "src", name);
    writeText(file, readFileSync(file, "utf8").replaceAll(/(from "\.\/[^"]+)"/g, '$1.js"'));
  }
}

describe.each([
  { major: 11, type: "commonjs", others: ["@nestjs/schedule@6", "bullmq@5"] },
  { major: 12, type: "module", others: ["@nestjs/schedule@12", "bullmq@6"] },
])("NestJS $major ($type)", { timeout: STEP_MS_MAX }, ({ major, type, others }) => {
  const nest = ["common", "core", "platform-express", "platform-fastify", "bullmq"];
  const { cwd, run } = useApplication(
    ["docs/guides/nestjs.md"],
    [
      ...nest.map((name) => `@nestjs/${name}@${major}`),
      ...others,
      "reflect-metadata@0.2",
      "rxjs@7",
      "ioredis@6",
      "typescript@7",
      "@types/node@26",
    ],
  );
  let building: Promise<string> | undefined;

  function build() {
    for (const file of ["shutdown.ts", "probe.ts", "restarts.ts"]) {
      copyFileSync(path.join(import.meta.dirname, "nestjs", file), path.join(cwd, "src", file));
    }
    for (const [name, replacements] of Object.entries(PROBES)) {
      const file = path.join(cwd, "src", name);
      let text = readFileSync(file, "utf8");
      for (const [placeholder, code] of replacements) {
        expect(text).toMatch(placeholder);
        text = text.replace(placeholder, code);
      }
      writeText(file, `import * as probe from "./probe";\n${text}`);
    }
    if (type === "module") convertToEsModules(cwd);
    const project = { compilerOptions, include: ["src"], exclude: ["src/*.spec.ts"] };
    writeJson(path.join(cwd, "tsconfig.json"), project);
    return run(["node_modules/typescript/bin/tsc"]);
  }

  test("fails no request and no job on shutdown, on both platforms and in any import order", async () => {
    building ??= build();
    await building;
    const args = ["--test", "--test-reporter=tap", "--test-force-exit", "dist/shutdown.js"];
    expect(await run(args)).toContain("# pass 14\n# fail 0");
  });

  test("restarts the manual's service ten times under load without a failure or an overlap", async () => {
    building ??= build();
    await building;
    const output = await run(["dist/restarts.js", `${await freePort()}`, `${await freePort()}`]);
    console.log(`NestJS ${major}: ${output}`);
    const { accepted, statuses, overlaps, ticks, jobs, errorLog } = JSON.parse(output);
    expect({ statuses, overlaps, errorLog }).toEqual({
      statuses: { 201: accepted },
      overlaps: 0,
      errorLog: "",
    });
    expect(jobs).toMatchObject({ failed: 0, active: 0, waiting: jobs.added - jobs.completed });
    expect(Math.min(accepted, ticks, jobs.completed, jobs.waiting)).toBeGreaterThan(0);
  });
});
