import { type ConnectionSource, OpenedClient } from "./connection-source.ts";
import type { OwnClient } from "./own-client.ts";
import type { RedisConnection } from "./redis-client.ts";

/** Loads the driver, and returns a function that opens a client for a trial or with a ready check. */
type Loader = () => Promise<(isTrial: boolean) => OwnClient>;

/**
 * A client whose first connection skips the ready check. The first command is a trial that takes its place:
 * other commands wait for its reply, and if it fails, the connection is replaced by one that is checked. At most one
 * command therefore reaches a server that is stopped, is loading or requires a password.
 */
export class QuickStart implements ConnectionSource {
  readonly keyPrefix = "";
  readonly isEnded = false;
  readonly #client: OpenedClient;
  #isUsed = false;
  /** Set during the trial. */
  #trialEnd: Promise<void> | undefined;
  #isClosed = false;

  constructor(load: Loader) {
    // The trial may have been aborted by the time the driver has loaded.
    this.#client = new OpenedClient(async () => (await load())(this.#trialEnd !== undefined));
  }

  get connection(): RedisConnection | undefined {
    return this.#client.connection;
  }

  beginTrial(): ((hasPassed: boolean) => void) | undefined {
    if (this.#isUsed || this.#trialEnd !== undefined) return undefined;
    let end = (): void => {};
    this.#trialEnd = new Promise((resolve) => {
      end = resolve;
    });
    return (hasPassed) => {
      if (!hasPassed) this.giveUp();
      this.#trialEnd = undefined;
      if (!this.#isClosed) end();
    };
  }

  revalidate(): boolean {
    return this.#trialEnd === undefined;
  }

  async open(): Promise<RedisConnection> {
    if (this.#isUsed && this.#trialEnd !== undefined) await this.#trialEnd;
    this.#isUsed = true;
    return await this.#client.open();
  }

  giveUp(): void {
    this.#client.giveUp();
  }

  close(): void {
    this.#isClosed = true;
    this.#client.close();
  }
}
