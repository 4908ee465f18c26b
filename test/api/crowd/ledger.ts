import { EventEmitter } from "node:events";
import type { ShareOptions } from "../../../packages/core/dist/index.js";

const TRACE_LENGTH_MAX = 120;

/** One caller's claim to a lock. */
interface Hold {
  /** Identifies the call in messages. */
  readonly id: string;
  readonly name: string;
  readonly mode: ShareOptions;
  readonly fencingToken: bigint | undefined;
  /** Whether the lock must exclude others now. Once it returns false, the hold is over. */
  isInForce(): boolean;
}

interface Account {
  holds: readonly Hold[];
  /** The holds with the highest token so far. */
  highest?: Hold;
  lastExclusive?: Hold;
  lastExclusiveAtMs?: number;
}

/** Checks every grant of a round against the earlier ones, and records the trace and the first violation. */
export class Ledger {
  /** Emits the name of a lock when a holder is about to release it. */
  readonly releases = new EventEmitter().setMaxListeners(0);
  /** How often each kind of call ended with each outcome. */
  readonly outcomes = new Map<string, number>();
  violation: string | undefined;
  readonly #accounts = new Map<string, Account>();
  readonly #trace: { readonly names: readonly string[]; readonly line: string }[] = [];
  readonly #startedAtMs = performance.now();

  /** Checks exclusion (G-01), capacity (G-13) and the order of tokens (G-04). */
  enter(hold: Hold): void {
    const { id, name, mode, fencingToken } = hold;
    this.log([name], `${id} holds ${name} with token ${fencingToken}`);
    // On a loaded machine, a short lease can expire before its caller sees it.
    if (!hold.isInForce()) return;
    const account = this.#accountOf(name);
    const holds = [...account.holds.filter((other) => other.isInForce()), hold];
    account.holds = holds;
    const holders = holds.map((each) => each.id).join(", ");
    if (holds.length > 1 && holds.some((each) => isExclusive(each.mode))) {
      this.fail([name], `exclusion: ${holders} hold ${name} together`);
    }
    if (mode.atMost !== undefined && permitsOf(holds) > mode.atMost) {
      this.fail([name], `capacity: ${holders} hold ${permitsOf(holds)} permits of ${name}`);
    }
    const earlier = isExclusive(mode) ? account.highest : account.lastExclusive;
    if (!hasHigherToken(hold, earlier)) {
      this.fail([name], `fencing: the token of ${id} is not above the token of ${earlier?.id}`);
    }
    if (hasHigherToken(hold, account.highest)) account.highest = hold;
    if (!isExclusive(mode)) return;
    account.lastExclusive = hold;
    account.lastExclusiveAtMs = performance.now();
  }

  /** When the latest exclusive holder entered. Every later grant of the name is certainly more recent. */
  lastExclusiveAtMs(name: string): number {
    return this.#accountOf(name).lastExclusiveAtMs ?? 0;
  }

  count(outcome: string): void {
    this.outcomes.set(outcome, (this.outcomes.get(outcome) ?? 0) + 1);
  }

  /** An event without names concerns every name. */
  log(names: readonly string[], event: string): void {
    const elapsedMs = (performance.now() - this.#startedAtMs).toFixed(1);
    this.#trace.push({ names, line: `${elapsedMs.padStart(8)} ms  ${event}` });
  }

  /** Records a violation as "rule: details", followed by the latest events of these names. */
  fail(names: readonly string[], violation: string): void {
    if (this.violation !== undefined) return;
    this.log([], "the violation is detected");
    const events = this.#trace.filter(
      (event) => event.names.length === 0 || event.names.some((name) => names.includes(name)),
    );
    const lines = events.slice(-TRACE_LENGTH_MAX).map(({ line }) => line);
    this.violation = [violation, ...lines].join("\n");
  }

  #accountOf(name: string): Account {
    const account = this.#accounts.get(name) ?? { holds: [] };
    this.#accounts.set(name, account);
    return account;
  }
}

export function isExclusive({ shared, atMost }: ShareOptions): boolean {
  return shared !== true && atMost === undefined;
}

/** Read locks take no permits, because not every backend counts them. */
function permitsOf(holds: readonly Hold[]): number {
  return holds.reduce((sum, { mode }) => sum + (mode.atMost ? (mode.units ?? 1) : 0), 0);
}

function hasHigherToken(hold: Hold, earlier: Hold | undefined): boolean {
  return (hold.fencingToken ?? 0n) > (earlier?.fencingToken ?? 0n);
}
