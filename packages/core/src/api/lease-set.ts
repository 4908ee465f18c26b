import type { ManagedLease } from "./lease.ts";

/** Maps an array or a tuple. Spread `Items` first, or the methods of an array's subtype are mapped too. */
type Each<Items, Value> = { readonly [Index in keyof Items]: Value };

/** Leases on several names that are held and released together. If `Names` is a tuple, so is `leases`. */
export interface LeaseSet<
  Token extends bigint | undefined = bigint | undefined,
  Names extends readonly string[] = readonly string[],
> extends AsyncDisposable {
  /** The leases, in the order in which the names were given. */
  readonly leases: Each<[...Names], ManagedLease<Token>>;
  /** Aborts when any of the leases is lost. */
  readonly signal: AbortSignal;
  /** Throws `LEASE_LOST` unless all leases are valid now. */
  assertValid(): void;
  /** Releases all leases. Never rejects. */
  release(): Promise<void>;
}
