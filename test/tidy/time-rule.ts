import { codeOnly, withoutComments } from "./source-text.ts";
import type { TrackedFile } from "./tracked-files.ts";

const LIBRARY = /^packages\/(?!conformance\/)[^/]+\/src\/(?!.*\.test\.ts$)/;
/** The only files that may use time, timers and randomness directly. */
const EXEMPT_FILES = [
  "packages/core/src/time/clock.ts",
  "packages/core/src/time/event-loop.ts",
  "packages/core/src/support/random.ts",
  "packages/config/src/thread/worker-link.ts",
  // These observe the real event loop and the global timers, which no `Clock` represents.
  "packages/config/src/thread/fake-timers.ts",
  "packages/config/src/thread/loop-watch.ts",
  // This runs before core may be imported.
  "packages/cli/src/standard-streams.ts",
];

const BANNED_CODE: Readonly<Record<string, RegExp>> = {
  // `new Date(ms)` only converts a time. Without an argument or without `new`, it reads the clock.
  "the wall clock": /(?<![.\w$#])(?<!\bnew )Date\b|\bnew Date\b(?!\((?!\s*\)))/,
  "the monotonic clock": /(?<![.\w$#])performance\b|\bprocess\.(?:hrtime|uptime)\b/,
  "a timer": /(?<![.\w$#])(?:globalThis\.)?(?:setTimeout|setInterval|setImmediate)\b/,
  "a timer inside a signal": /\bAbortSignal\.timeout\b/,
  "a blocking wait": /\bAtomics\.wait\b/,
  randomness: /\bMath\.random\b|(?<![.\w$#])(?:globalThis\.)?crypto\b/,
};
const BANNED_IMPORT =
  /(?<!import type \{[^}]*\} )from\s*["'](?:node:)?(?<source>timers(?:\/promises)?|perf_hooks|worker_threads)["']/;
const NAMED_IMPORT =
  /import\s*\{(?<names>[^}]*)\}\s*from\s*["'](?:node:)?(?<source>crypto|os)["']/g;
const WHOLE_IMPORT =
  /import\s+(?:\*\s+as\s+)?[\w$]+\s+from\s*["'](?:node:)?(?<source>crypto|os)["']/;
const ALLOWED_NAMES = [
  "constants",
  "createHash",
  "hash",
  "homedir",
  "hostname",
  "tmpdir",
  "userInfo",
];

/** Reports library code that uses a clock, timer or random number directly, which a simulation could not replay. */
export function timeProblems(file: TrackedFile): string[] {
  if (!LIBRARY.test(file.path) || EXEMPT_FILES.includes(file.path)) return [];
  const code = codeOnly(file.text);
  const text = withoutComments(file.text);
  const used = Object.entries(BANNED_CODE).filter(([, pattern]) => pattern.test(code));
  const sources = [BANNED_IMPORT, WHOLE_IMPORT]
    .map((pattern) => pattern.exec(text)?.groups?.["source"])
    .filter((source) => source !== undefined);
  const names = [...text.matchAll(NAMED_IMPORT)]
    .flatMap(({ groups }) => (groups?.["names"] ?? "").split(","))
    .map((name) => name.trim().split(" as ")[0] ?? "")
    .filter((name) => name !== "" && !name.startsWith("type ") && !ALLOWED_NAMES.includes(name));
  return [...used.map(([what]) => what), ...sources, ...names].map(
    (what) => `${file.path}: uses ${what}; take a Clock or a Random`,
  );
}
