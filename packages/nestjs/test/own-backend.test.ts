import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { startService } from "./application.ts";

test("the module uses a backend that the configuration file names by its path", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-nest-"));
  const cwd = vi.spyOn(process, "cwd").mockReturnValue(path.join(folder, "dist"));
  vi.stubEnv("HOLDFAST_URL", "");
  onTestFinished(() => {
    cwd.mockRestore();
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  writeFileSync(
    path.join(folder, "mine.mjs"),
    `import { memory } from "${new URL("../../core/dist/index.js", import.meta.url)}";
    export const holdfastBackend = { options: {}, create: () => memory() };`,
  );
  writeFileSync(
    path.join(folder, "holdfast.config.json"),
    JSON.stringify({ schemes: { mine: "./mine.mjs" }, backends: { main: "mine:?ttlMs=7000" } }),
  );
  const { locks } = await startService(class Service {}, {});
  expect(await locks.using("job", (lease) => lease.ttlMs)).toBe(7_000);
});
