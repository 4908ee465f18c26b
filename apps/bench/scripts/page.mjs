import { copyFileSync, mkdirSync } from "node:fs";
import path from "node:path";
import { rolldown } from "rolldown";

/** Bundles `browser/` into the files that the web server serves, so that the page loads no external resources. */
const source = path.resolve("browser");
const target = path.resolve("dist", "browser");

mkdirSync(target, { recursive: true });
const bundle = await rolldown({ input: path.join(source, "main.ts"), platform: "browser" });
await bundle.write({
  file: path.join(target, "page.js"),
  format: "esm",
  minify: true,
  codeSplitting: false,
});
await bundle.close();
copyFileSync(path.join(source, "page.css"), path.join(target, "page.css"));
