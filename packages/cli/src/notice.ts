import { styleText } from "node:util";
import { redactArguments } from "./command-line/redact-arguments.ts";
import { textLines } from "./print.ts";

let programArgs: readonly string[] = [];

/** Sets the arguments whose passwords are removed from everything that this module prints. */
export function hidePasswordsOf(args: readonly string[]): void {
  programArgs = args;
}

/** Prints a one-line message and an optional hint to stderr. */
export function printNotice(message: string, hint?: string): void {
  process.stderr.write(formatNotice(message, hint));
}

/** Tells an interactive user where a query found nothing. In a script, that result is routine and stderr stays empty. */
export function printSearched(location: string): void {
  if (process.stderr.isTTY) printNotice(`looked in ${location}`);
}

/** Formats a message and hint as `printNotice` prints them. */
export function formatNotice(message: string, hint?: string): string {
  const head =
    process.stderr.isTTY && process.stderr.hasColors()
      ? styleText("bold", "holdfast:")
      : "holdfast:";
  const lines = hint === undefined ? [message] : [message, `  ${hint}`];
  return `${head} ${textLines(...lines.map((line) => redactArguments(line, programArgs)))}`;
}

/** Prints an error's stack trace to stderr. */
export function printStack({ stack }: Error): void {
  process.stderr.write(textLines(...redactArguments(`${stack}`, programArgs).split("\n")));
}
