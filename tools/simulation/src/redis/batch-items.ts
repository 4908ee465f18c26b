import type { BatchScript, Script } from "@holdfast/redis/scripts";
import { operand } from "./operand.ts";

/** One item of a batch, with the operands that its script would receive in a command of its own. */
interface BatchItem {
  readonly script: Script;
  readonly keys: readonly string[];
  readonly argv: readonly string[];
}

/** Splits the operands of a batch command into its items. `batchScript` in the adapter defines the layout. */
export function itemsOf(
  { parts, commonKey, commonArgs }: BatchScript,
  keys: readonly string[],
  argv: readonly string[],
): readonly BatchItem[] {
  const keysLeft = keys.slice(1);
  const argsLeft = argv.slice(1 + commonArgs.length);
  return [...operand(argv, 0)].map((letter) => {
    const part = parts.find((batched) => batched.letter === letter);
    if (part === undefined) throw new Error(`no script has the letter ${letter}`);
    const itemKeys = keysLeft.splice(0, part.keyCount - 1);
    itemKeys.splice(commonKey - 1, 0, operand(keys, 0));
    const itemArgs = argsLeft.splice(0, part.argCount - commonArgs.length);
    for (const [index, at] of commonArgs.entries())
      itemArgs.splice(at - 1, 0, operand(argv, 1 + index));
    return { script: part.script, keys: itemKeys, argv: itemArgs };
  });
}
