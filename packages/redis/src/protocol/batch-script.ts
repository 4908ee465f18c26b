import { type Script, script } from "./script.ts";
import { each } from "./script-parts.ts";

/** The letter of an item that repeats the script and the terms of the item before it, for another holder. */
export const REPEAT = "+";

/**
 * Declares that a script can serve an item and its repeats in one call. It then returns a string for each of the
 * `holderCount` holders. After any other result, the batch runs the script for each holder.
 */
export const TOGETHER = "local nth, holderCount = 0, 1";
/** Starts a loop in which ARGV[1] and the holder's keys are those of each holder in turn. */
export const EACH_HOLDER = "for nth = nth, nth + holderCount - 1 do";

/** A script that can run in a batch. Its first argument is the holder, and the others are the terms. */
interface BatchedScript {
  readonly letter: string;
  readonly script: Script;
  readonly keyCount: number;
  /** In a batch, any later argument of the script is nil. */
  readonly argCount: number;
  /** The number of final keys that a repeat has of its own. If it shares any others, it is for the same name. */
  readonly holderKeyCount: number;
}

/** The scripts of a batch, and the operands that are sent once for all items. Positions start at 1, as in Lua. */
interface BatchLayout {
  readonly parts: readonly BatchedScript[];
  readonly commonKey: number;
  readonly commonArgs: readonly number[];
}

export interface BatchScript extends Script, BatchLayout {}

/** The start of a batch command. Calls can share a command only if they have the same header object. */
export interface BatchHeader {
  readonly sha: string;
  /** The script to send after NOSCRIPT. Undefined if NOSCRIPT must fail the calls. */
  readonly script: Script | undefined;
  readonly commonKey: string;
  readonly commonArgs: readonly string[];
}

/**
 * Builds a script that runs several scripts in order, each with its own result. The scripts are embedded unchanged,
 * except that they use offsets into KEYS and ARGV and share one reading of the clock.
 *
 * KEYS: the common key, then each item's other keys. ARGV: a string with one letter per item, the common arguments,
 * then each item's terms and holder. A repeat has only its holder and that holder's keys. Each item returns its
 * script's reply, or '!' and an error.
 */
export function batchScript(layout: BatchLayout, fastPath = ""): BatchScript {
  const { parts, commonArgs } = layout;
  const entries = parts.map((part) => {
    const counts = [part.keyCount - 1, part.holderKeyCount, part.argCount - commonArgs.length];
    const isTogether = part.script.text.includes(TOGETHER);
    return `${part.letter} = {${asFunction(part, layout)}, ${counts}, ${isTogether}}`;
  });
  const source = `
local KEYS, ARGV, letters = KEYS, ARGV, ARGV[1]
${fastPath}
local count, time = #letters, nil
local function now()
  time = time or redis.call('TIME')
  return time
end
local parts = {${entries.join(", ")}}
local keysDone, argsDone, run, k, a, first, together = 1, ${1 + commonArgs.length}
local function item(i)
  local letter, repeats = string.match(letters, '^(%a)(%${REPEAT}*)', i)
  if letter then
    local runPart, keyCount, holderKeyCount, argCount, isTogether = unpack(parts[letter])
    run, k, a, first = runPart, keysDone, argsDone, i
    keysDone, argsDone = k + keyCount + #repeats * holderKeyCount, a + argCount + #repeats
    together = isTogether and #repeats > 0 and {pcall(run, k, a, 0, 1 + #repeats)}
  end
  local reply = together and together[1] and together[2 + i - first]
  if type(reply) ~= 'string' then reply = run(k, a, i - first, 1) end
  return type(reply) == 'table' and '!' .. reply.err or reply
end
${each("item")}`;
  return { ...script(source), ...layout };
}

/** Rewrites a script as a Lua function that takes an item's offsets into KEYS and ARGV, and the holders to serve. */
function asFunction(part: BatchedScript, { commonKey, commonArgs }: BatchLayout): string {
  const key = (at: number): string => {
    if (at === commonKey) return "KEYS[1]";
    const offset = at > commonKey ? at - 1 : at;
    if (offset < part.keyCount - part.holderKeyCount) return `KEYS[k + ${offset}]`;
    return `KEYS[k + ${offset} + nth * ${part.holderKeyCount}]`;
  };
  const arg = (at: number): string => {
    if (at === 1) return `ARGV[a + ${part.argCount - commonArgs.length} + nth]`;
    if (at > part.argCount) return "nil";
    if (commonArgs.includes(at)) return `ARGV[${2 + commonArgs.indexOf(at)}]`;
    return `ARGV[a + ${at - 1 - commonArgs.filter((common) => common < at).length}]`;
  };
  const body = part.script.text
    .replaceAll(/KEYS\[(\d+)\]/g, (_, at: string) => key(Number(at)))
    .replaceAll(/ARGV\[(\d+)\]/g, (_, at: string) => arg(Number(at)))
    .replaceAll("call('TIME')", "now()")
    .replace(TOGETHER, "");
  return `function(k, a, nth, holderCount)\n${body}\nend`;
}
