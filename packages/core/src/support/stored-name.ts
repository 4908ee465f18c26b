import { checkName, STORED_NAME_BYTES_MAX, showName } from "./validation.ts";

/** How much of a long name is stored as it is. Changing it, or the hash, would change the keys of those locks. */
const START_BYTES_MAX = 200;
/** A UTF-16 code unit takes at most three bytes of UTF-8. */
const CERTAINLY_SHORT_LENGTH = STORED_NAME_BYTES_MAX / 3;

/**
 * Returns the name under which core passes a lock to its provider. A name of up to 255 bytes is unchanged. A longer name
 * becomes its first 200 bytes, `~`, and its SHA-256 hash. The result identifies the same lock as the name itself.
 *
 * Not for new code: this helper is exported for Holdfast's own packages.
 *
 * @example
 * ```ts
 * storedName("orders/42"); // "orders/42"
 * ```
 */
export function storedName(name: string): string {
  if (!isLong(name)) return name;
  const { read } = new TextEncoder().encodeInto(name, new Uint8Array(START_BYTES_MAX));
  // A static import would add several milliseconds to every import of the package.
  const { createHash } = process.getBuiltinModule("node:crypto");
  return `${name.slice(0, read)}~${createHash("sha256").update(name).digest("base64url")}`;
}

/** The capabilities that decide whether a name may be shortened. */
interface KeySharing {
  readonly sharedKeys?: boolean;
  readonly foreignHolders?: boolean;
}

/** True if other programs derive their keys from the same names. */
export function sharesKeys({ sharedKeys, foreignHolders }: KeySharing): boolean {
  return sharedKeys === true || foreignHolders === true;
}

/** Like {@link storedName}, for a caller's argument. Only a long name is validated, because its hash would hide a defect. */
export function admittedName(name: string, capabilities: KeySharing): string {
  if (typeof name !== "string" || !isLong(name)) return name;
  checkName(name);
  if (!sharesKeys(capabilities)) return storedName(name);
  throw new RangeError(
    `name must have at most ${STORED_NAME_BYTES_MAX} bytes of UTF-8 where other programs can share the keys (lockPrefix, PostgreSQL's key or ZooKeeper's prefix), because its shortened form would not exclude them; ${showName(name)} has ${Buffer.byteLength(name)}, so use a shorter name in every program`,
  );
}

function isLong(name: string): boolean {
  return name.length > CERTAINLY_SHORT_LENGTH && Buffer.byteLength(name) > STORED_NAME_BYTES_MAX;
}
