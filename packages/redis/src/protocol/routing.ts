import { type Script, script } from "./script.ts";

/** Index of the first key in an EVAL or EVALSHA command. */
export const KEY_AT = 3;

const variants = new WeakMap<Script, Script>();

/** Returns a variant of the script that takes an additional first key, and ignores it. */
export function routedVariant(original: Script): Script {
  let variant = variants.get(original);
  if (variant === undefined) {
    variant = script(`local KEYS = {unpack(KEYS, 2)}\n${original.text}`);
    variants.set(original, variant);
  }
  return variant;
}

/**
 * Makes `routingKey` the first key of a script's command. Sharding proxies such as twemproxy and Envoy send a script to
 * the server of its first key, and do not check the others. With one first key for all scripts, a lock is on the same
 * server whether it is requested alone or in a batch, and so are the fence counter and the restart marker.
 */
export function routed(
  command: readonly string[],
  original: Script,
  routingKey: string,
): { readonly command: string[]; readonly script: Script } {
  const variant = routedVariant(original);
  const [name = "", , keyCount] = command;
  const head = [name, name === "eval" ? variant.text : variant.sha, `${Number(keyCount) + 1}`];
  return { command: head.concat(routingKey, command.slice(KEY_AT)), script: variant };
}

/** Returns a variant of the script that takes its first two keys in the opposite order. */
export function fenceFirst({ text }: Script): Script {
  return script(text.replaceAll(/KEYS\[([12])\]/g, (_, at) => `KEYS[${3 - at}]`));
}
