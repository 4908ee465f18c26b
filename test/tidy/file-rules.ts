import type { TrackedFile } from "./tracked-files.ts";

const CODE = /\.(?:ts|mts|js|mjs)$/;
const NAMELESS = /(?:^|\/)(?:utils?|helpers?|common|misc|shared)(?:\.[^/]+)?(?=\/|$)/;
/** These files are exempt because they contain the patterns that the rules search for. */
const ABOUT_RULES = /^test\/tidy(?:\/|\.test\.ts$)/;

const REMARKS: Readonly<Record<string, RegExp>> = {
  "a machine-specific path": /(?<![\w.~-])\/(?:root|home|Users)\/[\w.-]+/,
  "a personal note": /\b(?:TODO|FIXME|XXX|HACK|WIP)\b/,
};

/** Reports source paths with a generic name, such as `utils`. */
export function nameProblems({ path }: TrackedFile): string[] {
  return CODE.test(path) && NAMELESS.test(path)
    ? [`${path}: name the file after its contents`]
    : [];
}

/** Matches a relative path that climbs above the root. Shorter ones can describe a user's folders. */
function outsidePattern(path: string): RegExp {
  const stepCount = Math.max(4, path.split("/").length);
  return new RegExp(String.raw`(?:\.\./){${stepCount},}\w`);
}

/** Reports machine-specific paths and personal notes. */
export function remarkProblems({ path, text }: TrackedFile): string[] {
  if (ABOUT_RULES.test(path) || path === "pnpm-lock.yaml") return [];
  const remarks = { ...REMARKS, "a folder outside of the repository": outsidePattern(path) };
  return Object.entries(remarks).flatMap(([what, pattern]) => {
    const found = pattern.exec(text)?.[0];
    return found === undefined ? [] : [`${path}: ${what}: ${found}`];
  });
}

const SILENCED =
  /biome-ignore[^\n:]*(?!:\s*\w)(?::\s*)?$|@ts-ignore|@ts-nocheck|@ts-expect-error\s*$/m;

/** Reports lint and type suppressions that give no reason. */
export function silenceProblems({ path, text }: TrackedFile): string[] {
  if (!CODE.test(path) || ABOUT_RULES.test(path)) return [];
  const found = SILENCED.exec(text)?.[0];
  return found === undefined ? [] : [`${path}: silences a checker without a reason: ${found}`];
}
