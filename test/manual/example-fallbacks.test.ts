import { expect, test } from "vitest";
import { type TrackedFile, trackedFiles } from "../tidy/tracked-files.ts";

/** A URL or provider whose locks exclude no other host. */
const LOCAL = String.raw`["'\x60]?(?:file|memory|noop)[:(]`;
const FALLBACKS = [
  // Logical operators and conditional expressions.
  String.raw`(?:\?\?|\|\|)=?\s*${LOCAL}`,
  String.raw`\s[?:]\s+${LOCAL}`,
  // A default value in a destructuring assignment.
  String.raw`= ${LOCAL}[^;]*\} = process\.env`,
  // A default value in a shell or a Compose file.
  String.raw`\$\{\w+:?[-=]${LOCAL}`,
];
const FALLBACK = new RegExp(FALLBACKS.join("|"), "g");

/** The code that a user may copy from a file: the blocks of a page or doc comment, or an example program. */
function examplesIn({ path, text }: TrackedFile): string[] {
  if (path.endsWith(".md")) return text.match(/^ *```[\s\S]*?^ *```$/gm) ?? [];
  if (path.startsWith("examples/")) return [text];
  if (/^packages\/[^/]+\/src\//.test(path)) return text.match(/@example[\s\S]*?\*\//g) ?? [];
  return [];
}

function fallbacksIn(file: TrackedFile): string[] {
  const found = examplesIn(file).flatMap((code) => code.match(FALLBACK) ?? []);
  return found.map((fallback) => `${file.path}: ${fallback}`);
}

test("no example falls back to local locks", () => {
  expect(trackedFiles().flatMap(fallbacksIn)).toEqual([]);
});

test.each([
  'connectLocks(process.env.HOLDFAST_URL ?? "file:")',
  "connectLocks(process.env.HOLDFAST_URL || 'memory:')",
  "createLocks({ provider: url ? redis({ url }) : memory() })",
  'connectLocks(url === undefined ? "noop:" : url)',
  'const { HOLDFAST_URL = "file:./.locks" } = process.env;',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a shell expands this variable.
  'holdfast run job --url "${HOLDFAST_URL:-file:}" -- true',
])("%s is reported in a page, an example program and a doc comment", (code) => {
  const files = [
    { path: "docs/page.md", text: `\`\`\`js\n${code}\n\`\`\`\n` },
    { path: "examples/job/src/main.ts", text: code },
    { path: "packages/core/src/index.ts", text: `/**\n * @example\n * ${code}\n */` },
  ];
  expect(files.flatMap(fallbacksIn)).toHaveLength(files.length);
});
