import type { Report } from "./report.ts";

/** Returns the command that repeats a run. */
export function repeatCommand({ flags = [] }: Report): string {
  // A result without flags dates from when the full run was the default.
  const known = flags.length === 0 ? ["--full"] : flags;
  return ["npm run bench --", ...known.map(quoted)].join(" ");
}

/** Quotes an argument for a POSIX shell. */
function quoted(flag: string): string {
  return /^[\w,./:=@*[\]-]+$/.test(flag) ? flag : `'${flag.replaceAll("'", String.raw`'\''`)}'`;
}
