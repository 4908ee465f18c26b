import type { HistoryEvent } from "@holdfast/history";

/** A lock library under test. */
export interface Subject {
  /** The value of `--peer` that selects this library. */
  readonly id: string;
  /** A one-line description for `--list`. */
  readonly about: string;
  readonly backends: readonly string[];
  /** Whether holders get fencing tokens. If not, the resource accepts every write and counts lost updates. */
  readonly isFenced: boolean;
  /** Whether locks are renewed automatically. If not, workers hold a lock for at most half its TTL. */
  readonly isRenewed: boolean;
  /** Whether the library renews without reporting it. The expiry of an abandoned lock is then unknown. */
  readonly renewsUnseen?: boolean;
  /** Whether the clients use {@link Target.clock}. Other clients are not affected by simulated clock faults. */
  readonly isOnTargetClock?: boolean;
  /** Whether the library cannot be closed completely, so that the worker must exit explicitly. */
  readonly endsByExit?: boolean;
  /** Whether the limits of G-14 and G-15 in the backend's fixture apply to this library. */
  readonly hasOutageLimits?: boolean;
  /** For how long it renews locks during a blocked event loop, given the longest TTL. Default: not at all. */
  readonly blockedMsMax?: (ttlMsMax: number) => number;
  /** Connects one client. Import large dependencies here, so that they load only when needed. */
  open(target: Target): Promise<SubjectClient>;
}

export interface Target {
  readonly backend: string;
  /** The backend's URL, pointing at the proxies. */
  readonly url: string;
  /** The zero-based index of the client in its process. Odd clients may use other options, such as another driver. */
  readonly clientIndex: number;
  /** The longest TTL that the workload requests. */
  readonly ttlMsMax: number;
  /** The simulated clock offsets of this process. A library may ignore them. */
  readonly clock: ShiftedClock;
  /** Reports a hung call. The worker is then killed and replaced. */
  readonly onHang: (call: string) => void;
}

/** The offsets of the clients' clocks from the system clocks. Faults change them during the run. */
export interface ShiftedClock {
  readonly wallShiftMs: number;
  readonly sleptMs: number;
}

/** One client of a lock library. */
export interface SubjectClient {
  /** The provider's `sharing` capability. If undefined, every call requests one exclusive lock. */
  readonly sharing?: Sharing;
  /**
   * Acquires a lock. Expected failures resolve with {@link Refused}, and a rejection is reported as a violation. A
   * library without documented errors should map every error to an unknown outcome.
   */
  acquire(request: AcquireRequest): Promise<Holding | Refused>;
  /** Acquires all names with one call, and returns their holdings in order. Ignores `request.name` and `request.method`. */
  acquireAll?(
    names: readonly string[],
    request: AcquireRequest,
  ): Promise<readonly Holding[] | Refused>;
  /** Acquires an exclusive lock for a new owner. Ignores `request.kind` and `request.renew`. */
  acquireOwned?(request: AcquireRequest): Promise<Holding | Refused>;
  /** Adopts a lock that another process detached. */
  adopt?(ticket: unknown): Promise<Holding | Refused>;
  /** Releases all locks and closes the client. Never rejects. */
  close(): Promise<void>;
}

export type Sharing = "none" | "any" | "counted";

/** The sharing and minimum-hold options of a lock, as recorded in the history. */
export type Kind = Pick<HistoryEvent, "units" | "atMost" | "minHoldMs">;

export interface AcquireRequest {
  readonly name: string;
  readonly ttlMs: number;
  /** `try` never waits. `using` holds the lock during a callback, if the library supports that. */
  readonly method: "try" | "acquire" | "using";
  /** Undefined means no timeout. */
  readonly waitMs: number | undefined;
  readonly renew: boolean;
  readonly kind: Kind;
  readonly signal: AbortSignal | undefined;
}

/** A failed acquire. `fail` means that the lock was not taken, and `unknown` that it may have been. */
export interface Refused {
  readonly refused: "fail" | "unknown";
  /** The error code, or `aborted` if the request's signal aborted. */
  readonly detail: string;
}

/** A granted lock. Members that the library does not support are omitted. */
export interface Holding {
  readonly name: string;
  readonly token?: bigint | undefined;
  /** The remaining validity in milliseconds. Zero or less if the lease has ended. */
  validForMs?(): number;
  /** The library's own validity check, which is called before each write. */
  isValid?(): boolean;
  /** Calls `listener` once when the library detects that the lock is lost. */
  onLost?(listener: (why: string) => void): void;
  /** Calls `listener` whenever the validity is extended. */
  onRenewed?(listener: () => void): void;
  /** Renews the lock now. Resolves even if the renewal fails. */
  renew?(): Promise<void>;
  /**
   * Releases the lock. Resolves with `ok` if it was released, and with `fail` if it was no longer held. A rejection is
   * reported as a violation.
   */
  release(): Promise<"ok" | "fail" | "unknown">;
  /**
   * Detaches the lock without releasing it. Returns a JSON-serializable ticket, or undefined if that is not possible.
   */
  detach?(): unknown;
}
