/** Characters that can move the cursor, start an escape sequence or reorder text in a terminal. */
const CONTROL = /[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

/** Replaces control characters with `\uXXXX`. Arguments and stored descriptions are untrusted. */
function printable(text: string): string {
  return text.replaceAll(
    CONTROL,
    (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Joins lines for output. A newline inside a line is escaped like any other control character. */
export function textLines(...lines: readonly string[]): string {
  return lines.map((line) => `${printable(line)}\n`).join("");
}

/** Formats a value as one line of JSON. Fencing tokens can exceed 2^53, so they become strings. */
export function jsonLine(value: unknown): string {
  const text = JSON.stringify(value, (_key, inner) =>
    typeof inner === "bigint" ? `${inner}` : inner,
  );
  return textLines(text);
}

let hasWriteFailed = false;

/** False once a write to stdout has failed, as it does after `| head` has exited. */
export function hasReader(): boolean {
  return !hasWriteFailed;
}

/** Writes to stdout. */
export function print(text: string): void {
  process.stdout.write(text, (error) => {
    if (error) hasWriteFailed = true;
  });
}
