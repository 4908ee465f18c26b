import { restated } from "../connections/errors.ts";
import type { Session } from "../connections/session.ts";
import type { Sessions } from "../connections/sessions.ts";
import { type Job, RequestQueue, rejectAll } from "./request-queue.ts";
import type { RowJobs } from "./row-jobs.ts";
import type { Slots } from "./slots.ts";

interface LaneParts {
  readonly jobs: RowJobs;
  readonly sessions: Sessions;
  readonly slots: Slots;
  /** Called when the queue is empty, and again when a late statement ends afterwards. */
  readonly onIdle: () => void;
}

/**
 * Sends one statement at a time, and combines the requests that arrive meanwhile into the next statement. After a
 * timeout, or when a renewal is overdue, it continues without waiting for the running statement.
 */
export class Lane {
  readonly queue: RequestQueue = new RequestQueue();
  readonly #jobs: RowJobs;
  readonly #sessions: Sessions;
  readonly #slots: Slots;
  readonly #onIdle: () => void;
  readonly #inFlight = new Set<Job>();
  #isRunning = false;
  /** The session whose statement the lane is waiting for. `bypass` ends that wait without failing the statement. */
  #awaited: { readonly session: Session; bypass(): void } | undefined;
  /** True if no statement has ended since the last renewal was requested. */
  #isSilent = false;

  constructor({ jobs, sessions, slots, onIdle }: LaneParts) {
    this.#slots = slots;
    this.#jobs = jobs;
    this.#sessions = sessions;
    this.#onIdle = onIdle;
  }

  get isSending(): boolean {
    return this.#inFlight.size > 0;
  }

  /** Call this after adding a request to the queue. */
  start(): void {
    if (this.#isRunning) this.#slots.review(this.queue);
    else void this.#drain();
  }

  /** Call this before adding renewals. If they repeat overdue ones, a silent statement no longer delays them. */
  prepareRenewal(isOverdue: boolean): void {
    const awaited = isOverdue && this.#isSilent ? this.#awaited : undefined;
    const spare = awaited && this.#sessions.free();
    this.#isSilent = true;
    if (awaited !== undefined && spare !== undefined) {
      awaited.session.retireIfSilent();
      // The queue stays on the first connection until the second is open, which takes long on an overloaded server.
      spare.open().then(awaited.bypass, () => undefined);
    }
    this.#sessions.repeatSilentHandshake();
  }

  disconnectIfIdle(): void {
    if (!this.#isRunning) this.#sessions.disconnect();
  }

  close(error: unknown): void {
    this.queue.reject(error);
    for (const job of this.#inFlight) {
      rejectAll(job.requests, restated(error, { outcome: "unknown" }));
    }
    this.#sessions.close();
  }

  async #drain(): Promise<void> {
    const { queue } = this;
    this.#isRunning = true;
    await afterMicrotasks();
    while (queue.hasWrites || queue.hasReads || queue.hasTasks) {
      if (queue.hasWrites) await this.#serve(() => this.#jobs.takeWrite(queue));
      if (queue.hasReads) await this.#serve(() => this.#jobs.takeRead(queue));
      if (queue.hasTasks) await this.#serve(() => queue.takeTask());
      await afterMicrotasks();
    }
    this.#isRunning = false;
    this.#onIdle();
  }

  /** Resolves when the job has ended, timed out or been bypassed. The job is taken only once it can be sent. */
  async #serve(take: () => Job | undefined): Promise<void> {
    const session =
      this.#sessions.free() ??
      (await this.#sessions.nextFree((error) => this.queue.timeOut(error)));
    if (session === undefined) return;
    const slot = this.#slots.take() ?? (await this.#slots.waitFor(this.queue));
    const job = take();
    if (job === undefined) return slot.release(false);
    await new Promise<void>((resolve) => {
      const bypass = (): void => {
        slot.bypass();
        resolve();
      };
      this.#awaited = { session, bypass };
      session.reserve((error) => {
        this.queue.timeOut(error, job);
        slot.markTimedOut(error);
        resolve();
      });
      void this.#send(job, session).then(() => {
        slot.release(true);
        resolve();
      });
    });
    this.#awaited = undefined;
  }

  async #send(job: Job, session: Session): Promise<void> {
    this.#inFlight.add(job);
    try {
      await job.send(session);
    } catch (error) {
      rejectAll(job.requests, error);
    }
    this.#inFlight.delete(job);
    this.#isSilent = false;
    this.#sessions.release(session);
    if (!this.#isRunning) this.#onIdle();
  }
}

/** Lets the callers of the last batch submit their next requests, so that those share a statement. */
function afterMicrotasks(): Promise<void> {
  return new Promise((resolve) => process.nextTick(resolve));
}
