import { type Script, script } from "./script.ts";
import { each } from "./script-parts.ts";

/** A script that can run in a batch, with its identifying letter and its numbers of keys and arguments. */
interface BatchedScript {
  readonly letter: string;
  readonly script: Script;
  readonly keyCount: number;
  /** In a batch, any later argument of the script is nil. */
  readonly argCount: number;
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
 * then each item's other arguments. Each item returns its script's reply, or '!' and an error.
 */
export function batchScript(layout: BatchLayout, fastPath = ""): BatchScript {
  const { parts, commonArgs } = layout;
  const byLetter = (entryOf: (part: BatchedScript) => string | number): string =>
    `{${parts.map((part) => `${part.letter} = ${entryOf(part)}`).join(", ")}}`;
  const source = `
local letters = ARGV[1]
local count = #letters
${fastPath}
local KEYS, ARGV, time = KEYS, ARGV, nil
local function now()
  time = time or redis.call('TIME')
  return time
end
local runs = ${byLetter((part) => asFunction(part, layout))}
local keyCounts = ${byLetter(({ keyCount }) => keyCount - 1)}
local argCounts = ${byLetter(({ argCount }) => argCount - commonArgs.length)}
local keysDone, argsDone = 1, ${1 + commonArgs.length}
local function item(i)
  local letter, k, a = string.sub(letters, i, i), keysDone, argsDone
  keysDone, argsDone = k + keyCounts[letter], a + argCounts[letter]
  local reply = runs[letter](k, a)
  return type(reply) == 'table' and '!' .. reply.err or reply
end
${each("item")}`;
  return { ...script(source), ...layout };
}

/** Rewrites a script as a Lua function that takes offsets into KEYS and ARGV. */
function asFunction(part: BatchedScript, { commonKey, commonArgs }: BatchLayout): string {
  const key = (at: number): string =>
    at === commonKey ? "KEYS[1]" : `KEYS[k + ${at > commonKey ? at - 1 : at}]`;
  const arg = (at: number): string => {
    if (at > part.argCount) return "nil";
    if (commonArgs.includes(at)) return `ARGV[${2 + commonArgs.indexOf(at)}]`;
    return `ARGV[a + ${at - commonArgs.filter((common) => common < at).length}]`;
  };
  const body = part.script.text
    .replaceAll(/KEYS\[(\d+)\]/g, (_, at: string) => key(Number(at)))
    .replaceAll(/ARGV\[(\d+)\]/g, (_, at: string) => arg(Number(at)))
    .replaceAll("call('TIME')", "now()");
  return `function(k, a)\n${body}\nend`;
}
