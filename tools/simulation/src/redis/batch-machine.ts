import { BATCH, BATCH_AS_MEMBER, type BatchScript, type Script } from "@holdfast/redis/scripts";
import { acquire, acquireAsMember, acquireUnfenced } from "./acquire-machines.ts";
import { release } from "./release-machines.ts";
import { ReplyError } from "./reply-error.ts";
import { operand, type ScriptMachine } from "./script-machine.ts";
import { share, shareAsMember, unshare } from "./share-machines.ts";

/** One item of a batch, with the operands that its script would receive in a command of its own. */
interface BatchItem {
  readonly letter: string;
  readonly script: Script;
  readonly keys: readonly string[];
  readonly argv: readonly string[];
}

/** KEYS: the common key, then each item's other keys. ARGV: letters, the common arguments, then each item's others. */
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
    return { letter, script: part.script, keys: itemKeys, argv: itemArgs };
  });
}

function batchMachine(
  script: BatchScript,
  machines: Readonly<Record<string, ScriptMachine>>,
): ScriptMachine {
  return (keyspace, keys, argv) =>
    itemsOf(script, keys, argv).map((item) => {
      const machine = machines[item.letter];
      if (machine === undefined) throw new Error(`no machine has the letter ${item.letter}`);
      try {
        return machine(keyspace, item.keys, item.argv);
      } catch (error) {
        if (error instanceof ReplyError) return `!${error.message}`;
        throw error;
      }
    });
}

export const batch: ScriptMachine = batchMachine(BATCH, {
  a: acquire,
  u: acquireUnfenced,
  r: release,
  s: share,
  n: unshare,
});

export const batchAsMember: ScriptMachine = batchMachine(BATCH_AS_MEMBER, {
  a: acquireAsMember,
  s: shareAsMember,
});
