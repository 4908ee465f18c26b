import { type BatchScript, REPEAT, type Script } from "@holdfast/redis/scripts";
import { operand } from "./operand.ts";

/** One item of a batch. */
interface BatchItem {
  readonly script: Script;
  /** The script's first argument. */
  readonly holder: string;
}

/** Splits the arguments of a batch command into its items. `batchScript` in the adapter defines the layout. */
export function itemsOf(
  { parts, commonArgs }: BatchScript,
  argv: readonly string[],
): readonly BatchItem[] {
  let at = commonArgs.length;
  let part: BatchScript["parts"][number] | undefined;
  return [...operand(argv, 0)].map((letter) => {
    if (letter !== REPEAT) part = parts.find((batched) => batched.letter === letter);
    if (part === undefined) throw new Error(`no script has the letter ${letter}`);
    at += letter === REPEAT ? 1 : part.argCount - commonArgs.length;
    return { script: part.script, holder: operand(argv, at) };
  });
}
