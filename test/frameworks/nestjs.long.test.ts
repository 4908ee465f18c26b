import { cpSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { writeJson } from "../../scripts/workspace.mjs";
import { eventually, STEP_MS_MAX, useApplication } from "./application.ts";

const compilerOptions = {
  module: "commonjs",
  target: "ES2023",
  lib: ["ES2023"],
  types: ["node", "jest"],
  rootDir: "src",
  // The `exports` of redlock omit its types.
  paths: { redlock: ["./node_modules/redlock/dist/index.d.ts"] },
  outDir: "dist",
  strict: true,
  skipLibCheck: true,
  esModuleInterop: true,
  isolatedModules: true,
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
};

describe.each([
  { major: 11, schedule: 6, jestFlags: [] },
  // NestJS 12 is only an ES module, which Jest can require only with this flag.
  { major: 12, schedule: 12, jestFlags: ["--experimental-vm-modules"] },
])(
  "a CommonJS NestJS $major project",
  { timeout: STEP_MS_MAX },
  ({ major, schedule, jestFlags }) => {
    const { cwd, run, serve } = useApplication(
      ["docs/guides/nestjs.md", "docs/operations/monitoring.md"],
      [
        ...["common", "core", "testing", "platform-express", "bullmq"].map(
          (name) => `@nestjs/${name}@${major}`,
        ),
        `@nestjs/schedule@${schedule}`,
        "bullmq@6",
        "reflect-metadata@0.2",
        "rxjs@7",
        "ioredis@6",
        "redlock@5.0.0-beta.2",
        // ts-jest needs TypeScript 6 or earlier.
        "typescript@6",
        "jest@30",
        "ts-jest@29",
        "@types/jest@30",
        "@types/node@26",
        "@opentelemetry/api@1",
        "@opentelemetry/context-async-hooks@3",
        "@opentelemetry/sdk-trace@3",
      ],
    );
    let building: Promise<string> | undefined;

    function build() {
      for (const file of ["decorators.spec.ts", "migration.ts"]) {
        cpSync(path.join(import.meta.dirname, "nestjs", file), path.join(cwd, "src", file));
      }
      writeJson(path.join(cwd, "tsconfig.json"), { compilerOptions, include: ["src"] });
      building ??= run(["node_modules/typescript/bin/tsc"]);
      return building;
    }

    async function startInstances() {
      await build();
      const args = ["--import", "./tracing.mjs", "dist/migration.js"];
      return Promise.all([serve(args), serve(args)]);
    }

    test("compiles and passes its Jest tests", async () => {
      await build();
      writeJson(path.join(cwd, "jest.config.json"), {
        preset: "ts-jest",
        roots: ["src"],
        testTimeout: 60_000,
      });
      const args = [...jestFlags, "node_modules/jest/bin/jest.js", "--runInBand"];
      expect(await run(args)).toContain("4 passed, 4 total");
    });

    test("migrating from redlock under load has two holders only if the nested stage is skipped", async () => {
      const instances = await startInstances();
      /** Sends 15 requests to each instance, three at a time, and returns the distinct responses. */
      async function holdersWith(...stages: string[]) {
        const responses = new Set<string>();
        const clients = instances.flatMap((instance, index) =>
          Array.from({ length: 3 }, async () => {
            for (let count = 0; count < 5; count++)
              responses.add((await instance.post(`/${stages[index]}`)).text);
          }),
        );
        await Promise.all(clients);
        return [...responses];
      }
      expect(await holdersWith("nested", "redlock")).toEqual(["1"]);
      expect(await holdersWith("nested", "nested")).toEqual(["1"]);
      expect(await holdersWith("holdfast", "nested")).toEqual(["1"]);
      expect(await holdersWith("holdfast", "holdfast")).toEqual(["1"]);
      expect(await holdersWith("holdfast", "redlock")).toContain("2");
    });

    test("lists a stuck lock, drains it on SIGTERM, and traces the wait", async () => {
      const [holder, waiter] = await startInstances();
      const stuck = holder.post("/stuck");
      await eventually(() => expect(holder.output()).toMatch(/^stuck$/m));
      const traced = waiter.post("/traced");
      const row = new RegExp(`orders/42 +exclusive .* 1 +\\S+:${holder.pid}`);
      await eventually(async () =>
        expect(await run(["node_modules/holdfast/dist/cli.js", "list"])).toMatch(row),
      );

      const stopped = holder.stop();
      await eventually(() => expect(holder.post("/unknown")).rejects.toThrow());
      await waiter.post("/resume");
      expect(await stuck).toEqual({ status: 201, text: "finished" });
      await stopped;

      const parentId = (await traced).text;
      await eventually(() => {
        const span = waiter
          .output()
          .split(/^\{$/m)
          .find((text) => text.includes("holdfast wait"));
        expect(span).toContain(`spanId: '${parentId}'`);
        expect(span).toContain("'holdfast.name': 'orders/42'");
      });
    });
  },
);
