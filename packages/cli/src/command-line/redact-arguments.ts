import { redactedMessage } from "@holdfast/core/provider";
import { shellWord } from "./shell-word.ts";

/** Replaces whitespace during redaction, because `redactedMessage` assumes that a URL ends there. */
const SPACE = "\ue000";

/** The ways in which a message can quote an argument. */
const QUOTINGS: readonly ((text: string) => string)[] = [JSON.stringify, shellWord, String];

/**
 * Removes passwords, and the credentials and query of URLs, from each argument that `text` quotes. The rest of the text
 * is kept, because advice can contain example URLs.
 */
export function redactArguments(text: string, args: readonly string[]): string {
  const values = args.flatMap((arg) => [arg, arg.replace(/^--[\w-]+=/, "")]);
  let result = text;
  // Longest first, because one argument can contain another.
  for (const value of values.sort((a, b) => b.length - a.length)) {
    const word = value.replaceAll(/[\s\p{Cc}]/gu, SPACE);
    const redacted = redactedMessage(new Error(word));
    if (redacted === word) continue;
    const shown = redacted.replaceAll(SPACE, " ");
    for (const quote of QUOTINGS) result = result.replaceAll(quote(value), () => quote(shown));
  }
  return result;
}
