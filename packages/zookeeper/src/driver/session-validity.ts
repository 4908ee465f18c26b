/** The longest assumed time between two pings of the leader, as a fraction of the session timeout. */
const PING_GAP_FRACTION = 1 / 3;
/** The least time between two stored writes, as a fraction of the session timeout. It bounds their number. */
const SPACING_FRACTION = 1 / 100;

interface Write {
  readonly sentAtMs: number;
  readonly answeredAtMs: number;
}

/**
 * Computes, from the writes on one connection, a time before which the session cannot expire.
 *
 * The leader expires a session one timeout after it last *touched* it (`SessionTrackerImpl`). A response does not prove
 * a touch. A follower answers reads by itself, and the leader only checks the session of a forwarded write
 * (`PrepRequestProcessor`, `checkSession`). The follower records each request (`LearnerSessionTracker.touchSession`) and
 * reports it in the reply to the next ping (`Learner.ping`), which the leader sends every half tick (`Leader.lead`).
 *
 * Two things do prove a touch:
 *
 * 1. The handshake. The leader itself creates or revalidates the session (`Leader.revalidateSession`).
 * 2. Three writes A, B and C, where B is sent a ping gap after the response to A, and C after the response to B. The
 *    leader queued a ping between A and B. The link is FIFO, so the follower replied to that ping before it received the
 *    commit of B, and `LearnerHandler` read the reply before C. The session was therefore touched after A was sent,
 *    whatever the network delay.
 *
 * Both count only once a later write has been committed, which shows that the leader still had a quorum. Its successor
 * starts afterwards and gives every session a full timeout. A server that loses its leader closes its client
 * connections, so all writes of a connection use the same link. A local session becomes global, with a full timeout,
 * when it creates its first ephemeral node.
 *
 * Assumptions:
 *
 * - The leader pings within the gap. Clients cannot read `tickTime`, but the default `minSessionTimeout` is two ticks,
 *   so pings are due at least every quarter of the timeout.
 * - The leader's ping and expiry threads do not stall while its other threads keep committing writes.
 * - All servers have the same session timeout limits, and their clocks run at the client's rate within `driftMs`.
 * - An observer is connected directly to the leader. `observerMasterPort` adds a second hop.
 */
export class SessionValidity {
  readonly #timeoutMs: number;
  /** Candidates for write A, oldest first. */
  readonly #unreported: Write[] = [];
  /** A touch at or after `sentAtMs`, which any write sent from `answeredAtMs` on confirms. */
  #reported: Write | undefined;
  #untilMs = Number.NEGATIVE_INFINITY;

  /** `timeoutMs` is the negotiated session timeout. */
  constructor(timeoutMs: number, handshake: Write) {
    this.#timeoutMs = timeoutMs;
    this.#reported = handshake;
  }

  get untilMs(): number {
    return this.#untilMs;
  }

  /** Records a committed write. Call it in the order of the responses. */
  record(write: Write): void {
    const { sentAtMs, answeredAtMs } = write;
    if (this.#reported !== undefined && sentAtMs >= this.#reported.answeredAtMs) {
      this.#untilMs = this.#reported.sentAtMs + this.#timeoutMs;
      this.#reported = undefined;
    }
    if (this.#reported === undefined) {
      const cutoffMs = sentAtMs - this.#timeoutMs * PING_GAP_FRACTION;
      while (this.#unreported[0] !== undefined && this.#unreported[0].answeredAtMs <= cutoffMs) {
        this.#reported = { sentAtMs: this.#unreported[0].sentAtMs, answeredAtMs };
        this.#unreported.shift();
      }
    }
    const lastMs = this.#unreported.at(-1)?.sentAtMs ?? Number.NEGATIVE_INFINITY;
    if (sentAtMs - lastMs >= this.#timeoutMs * SPACING_FRACTION) this.#unreported.push(write);
  }
}
