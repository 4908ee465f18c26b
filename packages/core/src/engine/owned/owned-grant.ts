import type { OwnedGrant } from "../../api/owned-lock.ts";
import { GRANT_DISPLAY } from "../lease/display.ts";

const READ_VALIDITY = Symbol("readValidity");

/** All grants share the getter, because a getter of its own would give each grant a new hidden class. */
const VALID_FOR_MS: PropertyDescriptor = {
  configurable: true,
  enumerable: true,
  get(this: { [READ_VALIDITY](): number }) {
    return this[READ_VALIDITY]();
  },
};
const DISPLAY_KEYS = Reflect.ownKeys(GRANT_DISPLAY);

/** Returns a plain object, so that a copy has both fields. */
export function grantOf(fencingToken: bigint | undefined, readValidity: () => number): OwnedGrant {
  const grant = { fencingToken };
  // Separate calls are faster than `Object.defineProperties`. A proxy may replace only configurable properties.
  Object.defineProperty(grant, READ_VALIDITY, { configurable: true, value: readValidity });
  for (const key of DISPLAY_KEYS) Object.defineProperty(grant, key, GRANT_DISPLAY[key] ?? {});
  return Object.defineProperty(grant, "validForMs", VALID_FOR_MS) as OwnedGrant;
}
