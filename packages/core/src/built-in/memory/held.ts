import { hash } from "../../support/hash.ts";
import type { SharedHolders } from "./shared-holders.ts";

/** The current or most recent lock on a name. Times are monotonic. */
export interface Held {
  holderId: string;
  token: bigint;
  grantedAtMs: number;
  description: string | undefined;
  /** Negative infinity once released. For a shared lock, an upper bound on the expiry of its holders. */
  expiresAtMs: number;
  /** Undefined for an exclusive lock. */
  sharers: SharedHolders | undefined;
}

/** The earliest time at which a holder may expire. */
export function nextExpiryMs({ sharers, expiresAtMs }: Held): number {
  return sharers?.nextExpiryMs ?? expiresAtMs;
}

export function setExpiry(held: Held, holderId: string, endsAtMs: number): void {
  held.sharers?.setExpiry(holderId, endsAtMs);
  held.expiresAtMs = held.sharers ? Math.max(held.expiresAtMs, endsAtMs) : endsAtMs;
}

/** An owner has the same holder ID for all of its grants. Its token is never raised. */
const OWNER_ID = /^o-.{43}$/;

/** Identifies one grant, even after its token is raised. The 64-bit hash does not reveal the 132-bit holder ID. */
export function incarnationOf({ holderId, token }: Held): string {
  const grant = OWNER_ID.test(holderId) ? `${token}:${holderId}` : holderId;
  return [grant, `${grant}:`].map((text) => hash(text).toString(16).padStart(8, "0")).join("");
}
