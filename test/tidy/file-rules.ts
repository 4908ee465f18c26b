import type { TrackedFile } from "./tracked-files.ts";

const CODE = /\.(?:ts|mts|js|mjs)$/;
const NAMELESS = /(?:^|\/)(?:utils?|helpers?|common|misc|shared)(?:\.[^/]+)?(?=\/|$)/;
/** These say what the rules look for. */
const ABOUT_RULES = /^test\/tidy(?:\/|\.test\.ts$)/;

const REMARKS: Readonly<Record<string, RegExp>> = {
  "a path of one machine": /(?<![\w.~-])\/(?:root|home|Users)\/[\w.-]+/,
  "a folder outside of the repository": /(?:\.\.\/){4,}\w/,
  "a note to oneself": /\b(?:TODO|FIXME|XXX|HACK|WIP)\b/,
};

/** A name that says nothing, or a decision without its date. */
export function nameProblems({ path }: TrackedFile): string[] {
  return CODE.test(path) && NAMELESS.test(path) ? [`${path}: name it after what it holds`] : [];
}

/** Words that belong to a desk, not to the repository. */
export function remarkProblems({ path, text }: TrackedFile): string[] {
  if (ABOUT_RULES.test(path) || path === "pnpm-lock.yaml") return [];
  return Object.entries(REMARKS).flatMap(([what, pattern]) => {
    const found = pattern.exec(text)?.[0];
    return found === undefined ? [] : [`${path}: ${what}: ${found}`];
  });
}

const SILENCED =
  /biome-ignore[^\n:]*(?!:\s*\w)(?::\s*)?$|@ts-ignore|@ts-nocheck|@ts-expect-error\s*$/m;

/** A checker told to be quiet without a reason. */
export function silenceProblems({ path, text }: TrackedFile): string[] {
  if (!CODE.test(path) || ABOUT_RULES.test(path)) return [];
  const found = SILENCED.exec(text)?.[0];
  return found === undefined ? [] : [`${path}: silences a checker without a reason: ${found}`];
}
