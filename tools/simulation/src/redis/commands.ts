import type { Keyspace } from "./keyspace.ts";
import { operand } from "./operand.ts";
import { INVALID_EXPIRY, NOT_A_FLOAT, NOT_AN_INTEGER, WRONG_TYPE } from "./reply-error.ts";

/** The status reply, which a script can distinguish from the string "OK". */
export const OK: unique symbol = Symbol("OK");

type Command = (keyspace: Keyspace, key: string, args: readonly string[]) => unknown;

/** The commands on keys that the adapter's scripts, the faults and the tests use, in the forms that they use. */
const COMMANDS: Readonly<Record<string, Command>> = {
  GET: (keyspace, key) => keyspace.get(key) ?? null,
  MGET: (keyspace, key, others) => [key, ...others].map((each) => keyspace.peek(each) ?? null),
  SET: set,
  DEL: (keyspace, key, others) => [key, ...others].filter((each) => keyspace.delete(each)).length,
  EXISTS: (keyspace, key, others) => [key, ...others].filter((each) => keyspace.has(each)).length,
  PEXPIRE: (keyspace, key, args) => {
    const ttlMs = integerOf(operand(args, 0));
    return Number(ttlMs > 0 ? keyspace.expire(key, ttlMs) : keyspace.delete(key));
  },
  PTTL: (keyspace, key) => keyspace.remainingMs(key),
  PUBLISH: (keyspace, channel, args) => keyspace.publish(channel, operand(args, 0)),
  SADD: addToSet,
  HGET: (keyspace, key, args) => keyspace.fields(key).get(operand(args, 0)) ?? null,
  HGETALL: (keyspace, key) => [...keyspace.fields(key)].flat(),
  HSET: (keyspace, key, args) => {
    const before = keyspace.fields(key);
    const after = new Map(before).set(operand(args, 0), operand(args, 1));
    keyspace.setFields(key, after);
    return after.size - before.size;
  },
  HDEL: (keyspace, key, names) =>
    remove(keyspace.fields(key), names, (rest) => keyspace.setFields(key, rest)),
  ZADD: addScores,
  ZCARD: (keyspace, key) => keyspace.scores(key).size,
  ZSCORE: (keyspace, key, args) => keyspace.scores(key).get(operand(args, 0))?.toString() ?? null,
  ZRANK: (keyspace, key, [member]) => {
    const rank = sortedScores(keyspace, key).findIndex(([each]) => each === member);
    return rank < 0 ? null : rank;
  },
  ZRANGE: range,
  ZREM: (keyspace, key, members) =>
    remove(keyspace.scores(key), members, (rest) => keyspace.setScores(key, rest)),
};

/** Executes a command that a client or a script can send. Throws a `ReplyError` for an error reply. */
export function executeCommand(keyspace: Keyspace, command: readonly string[]): unknown {
  const name = operand(command, 0);
  if (name === "TIME") {
    const { nowUs } = keyspace;
    return [String(Math.floor(nowUs / 1_000_000)), String(nowUs % 1_000_000)];
  }
  const execute = COMMANDS[name];
  if (execute === undefined) throw new Error(`${name} is not simulated`);
  return execute(keyspace, operand(command, 1), command.slice(2));
}

/** SET key value [NX] [PX ttlMs] */
function set(keyspace: Keyspace, key: string, args: readonly string[]): unknown {
  const options = args.slice(1);
  const expiryAt = options.indexOf("PX");
  const ttlMs = expiryAt < 0 ? undefined : integerOf(operand(options, expiryAt + 1));
  if (ttlMs !== undefined && ttlMs <= 0) throw INVALID_EXPIRY;
  if (options.includes("NX") && keyspace.has(key)) return null;
  keyspace.set(key, operand(args, 0), ttlMs);
  return OK;
}

/** Stores only the key's type. Tests use it to provoke WRONGTYPE, and always add the same member. */
function addToSet(keyspace: Keyspace, key: string): number {
  if (keyspace.isForeign(key)) return 0;
  if (keyspace.has(key)) throw WRONG_TYPE;
  keyspace.set(key, undefined);
  return 1;
}

/** ZADD key [NX] score member [score member ...] */
function addScores(keyspace: Keyspace, key: string, args: readonly string[]): number {
  const isNx = args[0] === "NX";
  const given: [member: string, score: number][] = [];
  for (let at = Number(isNx); at < args.length; at += 2) {
    given.push([operand(args, at + 1), floatOf(operand(args, at))]);
  }
  const before = keyspace.scores(key);
  const after = new Map(before);
  for (const [member, score] of given) if (!isNx || !after.has(member)) after.set(member, score);
  if (!isNx || after.size > before.size) keyspace.setScores(key, after);
  return after.size - before.size;
}

/** ZRANGE key start stop [WITHSCORES] */
function range(keyspace: Keyspace, key: string, args: readonly string[]): readonly string[] {
  const [start, stop] = [integerOf(operand(args, 0)), integerOf(operand(args, 1))];
  const entries = sortedScores(keyspace, key).slice(start, stop === -1 ? undefined : stop + 1);
  return args[2] === "WITHSCORES"
    ? entries.flatMap(([member, score]) => [member, String(score)])
    : entries.map(([member]) => member);
}

function sortedScores(keyspace: Keyspace, key: string): readonly (readonly [string, number])[] {
  return [...keyspace.scores(key)].sort(
    ([member, score], [otherMember, otherScore]) =>
      score - otherScore || (member < otherMember ? -1 : 1),
  );
}

/** Stores a copy without the named items, unless none of them exists. Returns the number of removed items. */
function remove<Value>(
  items: ReadonlyMap<string, Value>,
  names: readonly string[],
  store: (rest: ReadonlyMap<string, Value>) => void,
): number {
  const rest = new Map(items);
  for (const name of names) rest.delete(name);
  if (rest.size < items.size) store(rest);
  return items.size - rest.size;
}

function integerOf(text: string): number {
  if (!/^-?\d+$/.test(text)) throw NOT_AN_INTEGER;
  return Number(text);
}

function floatOf(text: string): number {
  const value = Number(text);
  if (text === "" || Number.isNaN(value)) throw NOT_A_FLOAT;
  return value;
}
