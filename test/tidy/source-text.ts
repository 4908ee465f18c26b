const COMMENT_OR_STRING =
  /\/\*[\s\S]*?\*\/|\/\/[^\n]*|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`(?:[^`\\]|\\[\s\S])*`/g;

/** Blanks out comments, preserving line numbers. */
export function withoutComments(text: string): string {
  return text.replace(COMMENT_OR_STRING, (part) => (part.startsWith("/") ? blank(part) : part));
}

/** Blanks out comments and string literals. Template literals are kept because they can contain code. */
export function codeOnly(text: string): string {
  return text.replace(COMMENT_OR_STRING, (part) => (part.startsWith("`") ? part : blank(part)));
}

function blank(part: string): string {
  return part.replaceAll(/[^\n]/g, " ");
}
