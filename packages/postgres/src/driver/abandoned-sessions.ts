import { LockError } from "@holdfast/core";
import { terminate } from "../protocol/sql.ts";
import { type Session, StatementFault } from "./session.ts";
import type { SessionFacts } from "./session-setup.ts";

/**
 * The sessions that were disconnected without a message from the server. A server process that is stuck, for
 * example in a disk write, keeps its connection slot even after it is terminated, so each one counts until the
 * server no longer lists it.
 */
export class AbandonedSessions {
  readonly #sessions = new Set<SessionFacts>();

  get size(): number {
    return this.#sessions.size;
  }

  /** Starts counting the session if it ends without a message from the server. */
  watch(session: Session): void {
    session.onEnd((fault) => {
      if (!fault.isEnd) this.#sessions.add(session.facts);
    });
  }

  /**
   * Terminates the abandoned sessions through a new one, before any lock statement can block it. Rejects if more
   * than `countMax` of them still existed.
   */
  async terminate(session: Session, countMax: number): Promise<void> {
    for (const facts of [...this.#sessions]) {
      if (!(await wasListed(session, facts))) this.#sessions.delete(facts);
    }
    if (this.size <= countMax) return;
    throw new LockError(
      "BACKEND_UNAVAILABLE",
      `postgres: the server has not ended ${this.size} unresponsive sessions of this provider, so no further ` +
        "session is used; check their wait_event in pg_stat_activity",
    );
  }
}

async function wasListed(session: Session, facts: SessionFacts): Promise<boolean> {
  try {
    return (await session.run(terminate(facts))).result.rows.length > 0;
  } catch (error) {
    // A role that may not terminate the session must still be able to connect.
    if (error instanceof StatementFault && error.fault.isAnswer) return false;
    throw error;
  }
}
