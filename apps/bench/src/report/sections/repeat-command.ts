import type { ScenarioResult } from "../../scenarios/run/scenario-result.ts";

/** Returns the command that repeats a run. */
export function repeatCommand({ flags = [] }: Pick<ScenarioResult, "flags">): string {
  // A result without flags dates from when the full run was the default.
  const known = flags.length === 0 ? ["--full"] : flags;
  const words = known.map((word, at) => (known[at - 1] === "--url" ? placeholderOf(word) : word));
  // Without -s, npm prints the URL with its password.
  const command = known.includes("--url") ? "npm run -s bench --" : "npm run bench --";
  return [command, ...words.map(quoted)].join(" ");
}

/** A saved URL lacks its credentials, database and TLS settings, so it must not be usable. */
function placeholderOf(shown: string): string {
  return `<your URL for ${shown.replace("://", " at ")}>`;
}

/** Quotes an argument for a POSIX shell. */
function quoted(flag: string): string {
  return /^[\w,./:=@*[\]-]+$/.test(flag) ? flag : `'${flag.replaceAll("'", String.raw`'\''`)}'`;
}
