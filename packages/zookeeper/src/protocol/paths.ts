/** The characters that `PathUtils.validatePath` rejects. Java sees those above U+FFFF as surrogates. */
const ILLEGAL = /[\p{Cc}\ud800-\uf8ff\ufff0-\u{10ffff}]/u;
const ESCAPED = new RegExp(`[%/]|${ILLEGAL.source}`, "gu");
const RELATIVE = /^\.\.?$/;

/** True for a valid absolute path other than `/`. */
export function isPath(path: string): boolean {
  const segments = path.split("/").slice(1);
  const isValid = (segment: string): boolean => segment !== "" && !RELATIVE.test(segment);
  return path.startsWith("/") && !ILLEGAL.test(path) && segments.every(isValid);
}

/**
 * The node whose children form the queue of a lock. A name becomes a single segment, because Curator treats every
 * child as a contender: lock `a/b` must not be stored inside lock `a`.
 */
export function lockPath(root: string, name: string): string {
  if (RELATIVE.test(name)) return `${root}/${name.replaceAll(".", "%2E")}`;
  return `${root}/${name.replace(ESCAPED, encodeURIComponent)}`;
}

/** The lock name of a child of the root, or undefined if no name maps to that child. */
export function lockNameOf(segment: string): string | undefined {
  try {
    const name = decodeURIComponent(segment);
    return lockPath("", name) === `/${segment}` ? name : undefined;
  } catch {
    return undefined;
  }
}
