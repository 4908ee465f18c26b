import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { generatedFiles } from "./generated-files.ts";

/** `npm run bench:readme`: regenerates the chart and the figures in the README and the manual. */
for (const { path, text } of generatedFiles()) {
  writeFileSync(fileURLToPath(new URL(`../../../../${path}`, import.meta.url)), text);
  process.stdout.write(`${path}\n`);
}
