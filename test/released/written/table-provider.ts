import type { Harness } from "@holdfast/conformance";
import {
  type AcquireRequest,
  type BreakTarget,
  type Capabilities,
  type FencedProvider,
  type Grant,
  LockError,
  type LockState,
  type Loss,
  type Refusal,
  type ReleaseRequest,
  type RenewOutcome,
  type RenewRequest,
  systemClock,
} from "@holdfast/core";

/**
 * A third-party provider for the released `LockProvider`, with a harness for the released conformance suite. It is
 * compiled and run against the current core. Never change its code to make that pass.
 */
const CAPABILITIES = {
  fencing: "monotonic",
  endsBy: "ttl",
  waiting: "notify",
  fair: false,
  ttlMsMin: 1,
  ttlMsMax: 3_600_000,
  ttlResolutionMs: 1,
  transferable: true,
  scope: "process",
  exclusion: "exclusive",
  modes: ["exclusive"],
} as const satisfies Capabilities;

interface Row {
  readonly holderId: string;
  readonly token: bigint;
  readonly sinceMs: number;
  readonly description: string;
  endsAtMs: number;
}

/** The in-memory backend that all clients share. */
class Table {
  readonly rows = new Map<string, Row>();
  readonly shutOut = new Set<string>();
  readonly watchers = new Map<() => void, string>();
  readonly lossListeners = new Set<(loss: Loss) => void>();
  fence = 0n;

  row(name: string): Row | undefined {
    const row = this.rows.get(name);
    if (row !== undefined && row.endsAtMs <= systemClock.monotonicMs()) this.rows.delete(name);
    return this.rows.get(name);
  }

  delete(name: string): void {
    this.rows.delete(name);
    for (const [onHint, watched] of this.watchers) if (watched === name) onHint();
  }
}

class TableProvider implements FencedProvider {
  readonly name = "table";
  readonly capabilities = CAPABILITIES;
  readonly #table: Table;

  constructor(table: Table) {
    this.#table = table;
  }

  async tryAcquire(request: AcquireRequest): Promise<Grant | Refusal> {
    const { name, holderId, ttlMs, mode, signal, description = "" } = request;
    if (mode !== "exclusive") throw new LockError("UNSUPPORTED", `no mode ${mode}`);
    if (signal?.aborted) throw new LockError("ABORTED", "aborted before it was sent");
    const row = this.#table.row(name);
    if (this.#table.shutOut.has(holderId)) return { granted: false, why: "held" };
    const sentAtMs = systemClock.monotonicMs();
    if (row !== undefined && row.holderId !== holderId) {
      return { granted: false, why: "held", retryAfterMs: row.endsAtMs - sentAtMs };
    }
    if (row === undefined) this.#table.fence += 1n;
    const fencingToken = row?.token ?? this.#table.fence;
    const facts = { sinceMs: systemClock.wallMs(), description };
    const endsAtMs = sentAtMs + ttlMs;
    this.#table.rows.set(name, { holderId, token: fencingToken, ...facts, endsAtMs });
    return { granted: true, name, holderId, ttlMs, fencingToken, sentAtMs, validMs: ttlMs };
  }

  async renew(requests: readonly RenewRequest[]): Promise<readonly RenewOutcome[]> {
    return requests.map(({ name, holderId, ttlMs }) => {
      const row = this.#table.row(name);
      if (row?.holderId !== holderId) return { status: "lost", why: "not the holder" };
      const sentAtMs = systemClock.monotonicMs();
      row.endsAtMs = sentAtMs + ttlMs;
      return { status: "renewed", sentAtMs, validMs: ttlMs, fencingToken: row.token };
    });
  }

  async release({ name, holderId, inDoubt }: ReleaseRequest): Promise<"released" | "absent"> {
    if (inDoubt) this.#table.shutOut.add(holderId);
    if (this.#table.row(name)?.holderId !== holderId) return "absent";
    this.#table.delete(name);
    return "released";
  }

  onLoss(listener: (loss: Loss) => void): Disposable {
    this.#table.lossListeners.add(listener);
    return { [Symbol.dispose]: () => void this.#table.lossListeners.delete(listener) };
  }

  async watch(name: string, onHint: () => void): Promise<AsyncDisposable> {
    this.#table.watchers.set(onHint, name);
    return { [Symbol.asyncDispose]: async () => void this.#table.watchers.delete(onHint) };
  }

  async inspect(name: string): Promise<LockState> {
    const row = this.#table.row(name);
    if (row === undefined) return { name, held: false };
    const remainingMs = row.endsAtMs - systemClock.monotonicMs();
    const { token: fencingToken, sinceMs, description } = row;
    const incarnation = `${fencingToken}`;
    return { name, held: true, fencingToken, incarnation, sinceMs, remainingMs, description };
  }

  async breakLock(name: string, { incarnation }: BreakTarget): Promise<boolean> {
    const row = this.#table.row(name);
    if (row === undefined || !["any", `${row.token}`].includes(incarnation)) return false;
    this.#table.delete(name);
    const loss = { name, holderId: row.holderId, why: "broken by an operator" };
    for (const listener of this.#table.lossListeners) listener(loss);
    return true;
  }

  async ping(): Promise<void> {
    // The table is always available.
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // There is no connection to close.
  }
}

export function tableHarness(): Harness {
  const table = new Table();
  return {
    name: "a third party's provider",
    open: async () => new TableProvider(table),
    faults: { deleteOutside: async (name) => table.delete(name) },
    leftovers: async () => [...table.rows.keys()].filter((name) => table.row(name) !== undefined),
  };
}
