import { hash } from "node:crypto";
import { LockError } from "@holdfast/core";

/**
 * The advisory lock key of a name: the first 64 bits of the SHA-256 of prefix and name, as a signed decimal.
 * Two names that collide (probability 2^-64 per pair) exclude each other, which is safe. The hash must never
 * change, or versions would stop excluding each other.
 */
export function lockKey(prefix: string, name: string): string {
  // Hex output avoids allocating a Buffer, which costs more than the hash.
  const digits = hash("sha256", prefix + name, "hex").slice(0, 16);
  return BigInt.asIntN(64, BigInt(`0x${digits}`)).toString();
}

/** The options that map names to advisory lock keys. */
interface KeyOptions {
  readonly prefix: string;
  readonly key?: ((name: string) => unknown) | undefined;
}

/** The key of a transaction lock. A pair of integers is packed into 64 bits, as in `pg_locks`. */
export interface TransactionKey {
  readonly bits: bigint;
  readonly isPair: boolean;
}

/** The key of a name, from the `key` option if it is set. Throws `CONFIG_INVALID` if that function fails. */
export function advisoryKey({ prefix, key }: KeyOptions, lockName: string): string {
  if (key === undefined) return lockKey(prefix, lockName);
  const value = callKey(key, lockName);
  if (isInt64(value)) return value.toString();
  const hint = Array.isArray(value) ? "; only transaction locks accept a pair" : "";
  throw keyError(lockName, `must return a signed 64-bit bigint, not ${describe(value)}${hint}`);
}

/** Like {@link advisoryKey}, but `key` may also return two 32-bit integers. */
export function transactionKey({ prefix, key }: KeyOptions, lockName: string): TransactionKey {
  const value = key === undefined ? BigInt(lockKey(prefix, lockName)) : callKey(key, lockName);
  if (isInt64(value)) return { bits: value, isPair: false };
  const [high, low, ...others]: unknown[] = Array.isArray(value) ? value : [];
  if (isInt32(high) && isInt32(low) && others.length === 0) {
    return { bits: (BigInt(high) << 32n) | BigInt(low >>> 0), isPair: true };
  }
  const expected = "a signed 64-bit bigint or an array of two signed 32-bit numbers";
  throw keyError(lockName, `must return ${expected}, not ${describe(value)}`);
}

function callKey(key: (name: string) => unknown, lockName: string): unknown {
  try {
    return key(lockName);
  } catch (cause) {
    throw keyError(lockName, "threw an error; see its cause", cause);
  }
}

function isInt64(value: unknown): value is bigint {
  return typeof value === "bigint" && BigInt.asIntN(64, value) === value;
}

function isInt32(value: unknown): value is number {
  return typeof value === "number" && (value | 0) === value;
}

function describe(value: unknown): string {
  if (!Array.isArray(value)) return typeof value === "bigint" ? String(value) : typeof value;
  return `[${value.map((item) => (typeof item === "number" ? item : typeof item)).join(", ")}]`;
}

function keyError(lockName: string, problem: string, cause?: unknown): LockError {
  const message = `postgres: key(${JSON.stringify(lockName)}) ${problem}`;
  return new LockError("CONFIG_INVALID", message, { lockName, cause });
}

export function checkKeyOption(key: unknown): void {
  if (key === undefined || typeof key === "function") return;
  throw new TypeError(`key must be a function from a lock name to a bigint, not ${typeof key}`);
}
