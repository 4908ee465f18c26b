import type { ManagedLease } from "./lease.ts";

/** Leases on several names that are held and released together. If `Names` is a tuple, `leases` has each of its indexes. */
export interface LeaseSet<
  Token extends bigint | undefined = bigint | undefined,
  Names extends readonly string[] = readonly string[],
> extends AsyncDisposable {
  /** The leases, in the order in which the names were given. */
  readonly leases: readonly ManagedLease<Token>[] & {
    readonly [Index in keyof Names & `${number}`]: ManagedLease<Token>;
  };
  /** Aborts when any of the leases is lost. */
  readonly signal: AbortSignal;
  /** Throws `LEASE_LOST` unless all leases are valid now. */
  assertValid(): void;
  /** Releases all leases. Never rejects. */
  release(): Promise<void>;
}
