/** The parts of biome.jsonc that these rules read. */
export interface BiomeConfig {
  readonly linter?: { readonly rules?: unknown };
  readonly overrides?: readonly {
    readonly includes: readonly string[];
    readonly linter?: unknown;
  }[];
}

const FUNCTION_LINES_MAX = 70;

/** Parses biome.jsonc. Comments must be on their own lines. */
export function readBiomeConfig(text: string): BiomeConfig {
  return JSON.parse(text.replaceAll(/^\s*\/\/.*$/gm, ""));
}

/** Reports disabled rules that have no comment on the preceding line. */
export function unexplainedRules(text: string): string[] {
  const lines = text.split("\n").map((line) => line.trim());
  return lines
    .filter((line, index) => /: "off",?$/.test(line) && !lines[index - 1]?.startsWith("// "))
    .map((line) => `biome.jsonc: the line above does not explain why ${line}`);
}

/** Checks that the linter's limit on function length is enabled everywhere. */
export function functionLengthProblems(config: BiomeConfig): string[] {
  const rules = config.linter?.rules as
    | { complexity?: { noExcessiveLinesPerFunction?: { level?: string; options?: unknown } } }
    | undefined;
  const rule = rules?.complexity?.noExcessiveLinesPerFunction;
  const { maxLines } = (rule?.options ?? {}) as { maxLines?: number };
  const offFor = (config.overrides ?? [])
    .filter((override) => JSON.stringify(override).includes('"noExcessiveLinesPerFunction":"off"'))
    .flatMap(({ includes }) => includes)
    .filter((glob) => !glob.includes("test"));
  return [
    ...(rule?.level === "error" && maxLines === FUNCTION_LINES_MAX
      ? []
      : [`biome.jsonc: functions have at most ${FUNCTION_LINES_MAX} lines`]),
    ...offFor.map((glob) => `biome.jsonc: the length of functions is not checked in ${glob}`),
  ];
}
