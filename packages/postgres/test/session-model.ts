import { type Answer, type Session, StatementFault } from "../src/driver/session.ts";
import type { PostgresFault } from "../src/protocol/classify-error.ts";
import type { PostgresStatement } from "../src/protocol/statement.ts";

/** The result of a statement: rows or an error. */
export type Outcome = readonly (readonly unknown[])[] | PostgresFault;

interface Sent {
  readonly statement: PostgresStatement;
  readonly sentAtMs: number;
  readonly resolve: (answer: Answer) => void;
  readonly reject: (error: StatementFault) => void;
  outcome?: Outcome;
}

/** The error that the server returns for most cancelled statements. */
export const CANCELLED: PostgresFault = {
  kind: "passing",
  reason: "57014",
  text: "cancelled",
  isAnswer: true,
};

/** The error that the server returns when its lock table is full. */
export const NO_ROOM: PostgresFault = { ...CANCELLED, reason: "53200", text: "no room" };

interface Server {
  /** Executes a statement and returns its result. */
  run(statement: PostgresStatement): Outcome;
  /** Returns whether the statement would block now. */
  waits(statement: PostgresStatement): boolean;
  /** Returns the result of a statement that is cancelled before it runs. */
  cancelled(statement: PostgresStatement): Outcome;
}

/** Models one server session. A statement's arrival, execution and response are separate steps. */
export class SessionModel {
  nowMs = 0;
  provenAtMs = 0;
  sentAtMs = 0;
  readonly #server: Server;
  readonly #sent: Sent[] = [];

  constructor(server: Server) {
    this.#server = server;
  }

  /** The session to pass to the code under test. */
  get session(): Session {
    const model = this;
    const session = {
      facts: { pid: 1, startedAt: "1", hasIdleTimeout: true, timeline: 1n, minting: "flushed" },
      fault: undefined,
      isEnded: false,
      get isBusy() {
        return model.isBusy;
      },
      get sentAtMs() {
        return model.sentAtMs;
      },
      get provenAtMs() {
        return model.provenAtMs;
      },
      onEnd: () => undefined,
      destroy: (text: string) => {
        throw new Error(`destroyed: ${text}`);
      },
      run: (statement: PostgresStatement) => model.#take(statement),
    };
    return session as unknown as Session;
  }

  get isBusy(): boolean {
    return this.#sent.length > 0;
  }

  get pendingCount(): number {
    return this.#sent.length;
  }

  /** True if a statement is pending and would not block. */
  get canRun(): boolean {
    const [first] = this.#sent;
    if (first === undefined || first.outcome !== undefined) return false;
    return !this.#server.waits(first.statement);
  }

  get canAnswer(): boolean {
    return this.#sent[0]?.outcome !== undefined;
  }

  runNext(): void {
    const [first] = this.#sent;
    if (first !== undefined) first.outcome = this.#server.run(first.statement);
  }

  /** Cancels the running statement, if there is one. */
  cancel(): void {
    const [first] = this.#sent;
    if (first !== undefined && first.outcome === undefined) {
      first.outcome = this.#server.cancelled(first.statement);
    }
  }

  answerNext(): void {
    const first = this.#sent.shift();
    if (first?.outcome === undefined) throw new Error("nothing to answer");
    const { outcome, sentAtMs, resolve, reject } = first;
    this.provenAtMs = sentAtMs;
    if (this.#sent[0] !== undefined) this.sentAtMs = this.#sent[0].sentAtMs;
    if ("reason" in outcome) reject(new StatementFault(outcome));
    else resolve({ result: { rows: outcome }, sentAtMs });
  }

  #take(statement: PostgresStatement): Promise<Answer> {
    this.nowMs += 1;
    const sentAtMs = this.nowMs;
    if (!this.isBusy) this.sentAtMs = sentAtMs;
    return new Promise((resolve, reject) => {
      this.#sent.push({ statement, sentAtMs, resolve, reject });
    });
  }
}
