import type { RedisConnection } from "../driver/redis-connection.ts";
import type { CommandResponse } from "./sent-command.ts";

/** After this time, the next acquire reads the server's clock again. */
const FRESH_MS = 1_000;
/** A slower reply gives too imprecise an estimate of the server's time. */
const ROUND_TRIP_MS_MAX = 50;
/**
 * Microseconds that the estimated server time advances per local millisecond. Below 1,000 in case the local clock is
 * fast.
 */
const PACE_US = 999;

/** The connection and epoch on which a reply arrived. */
type Source = Pick<CommandResponse, "connection" | "epoch">;

/** A proposed fencing token, and the connection for which it is valid. */
export class Proposal {
  /** Empty if the server should derive the token from its clock. */
  readonly text: string;
  readonly token: number;
  readonly source: Source | undefined;

  constructor(text: string, token: number, source: Source | undefined) {
    this.text = text;
    this.token = token;
    this.source = source;
  }
}

const NONE = new Proposal("", 0, undefined);

/** Returns the proposed token, which applies when the server's reply contains none. */
export function tokenOf(proposal: Proposal | undefined): bigint | undefined {
  return proposal === undefined ? undefined : BigInt(proposal.token);
}

/**
 * Proposes fencing tokens by estimating the server's time in microseconds from a reply less than a second old.
 * Elapsed time is counted from the receipt of that reply, so proposals stay behind the server's clock.
 *
 * Proposals are only an optimization: the server accepts one if it exceeds the fence counter, and otherwise uses
 * its clock. They are tied to one connection, because a server reached after a failover may not have seen the
 * largest tokens. A new connection therefore starts from the server's clock, and a proposal accepted on a
 * different connection is in doubt.
 */
export class TokenProposals {
  #source: Source | undefined;
  #serverUs = 0;
  #observedAtMs = 0;
  #last = 0;

  next(connection: RedisConnection | undefined, nowMs: number): Proposal {
    const sinceMs = nowMs - this.#observedAtMs;
    const source = this.#source;
    if (source === undefined || connection !== source.connection) return NONE;
    if (connection.epoch !== source.epoch || !(sinceMs >= 0 && sinceMs < FRESH_MS)) return NONE;
    this.#last = Math.max(this.#last + 1, Math.floor(this.#serverUs + sinceMs * PACE_US));
    return new Proposal(String(this.#last), this.#last, source);
  }

  /** Records the server time contained in a reply. */
  recordTime(
    { connection, epoch, isEpochKept, sentAtMs }: CommandResponse,
    serverMs: number,
    nowMs: number,
  ): void {
    if (!isEpochKept || nowMs - sentAtMs > ROUND_TRIP_MS_MAX) return;
    this.#source = { connection, epoch };
    this.#serverUs = serverMs * 1_000;
    this.#observedAtMs = nowMs;
    this.#last = 0;
  }

  /** Whether the proposal was accepted on the connection that it was made for, and so exceeds all earlier tokens. */
  isSound({ source }: Proposal, response: CommandResponse): boolean {
    if (source === undefined) return true;
    return (
      response.isEpochKept &&
      response.connection === source.connection &&
      response.epoch === source.epoch
    );
  }
}
