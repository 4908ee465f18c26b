import type { Journal } from "./journal.ts";
import type { Lease } from "./lock-client.ts";
import type { Process } from "./process.ts";
import type { World } from "./world.ts";

/** The counter that the lock protects. It rejects a token that is lower than an earlier token. */
export class Resource {
  readonly #world: World;
  readonly #journal: Journal;
  readonly #name: string;
  #largest = 0n;
  #count = 0;

  constructor(world: World, journal: Journal, name: string) {
    this.#world = world;
    this.#journal = journal;
    this.#name = name;
  }

  async write(lease: Lease): Promise<void> {
    this.#journal.note(lease, "write invoke", { token: `${lease.token}` });
    await this.#transit(lease.process);
    const isAccepted = lease.token >= this.#largest;
    if (isAccepted) {
      this.#largest = lease.token;
      this.#count += 1;
    }
    await this.#transit(lease.process);
    this.#journal.note(lease, isAccepted ? "write ok" : "write fail");
  }

  async read(process: Process): Promise<void> {
    const caller = { process, hold: `audit of ${this.#name}`, name: this.#name };
    this.#journal.note(caller, "read invoke");
    await this.#transit(process);
    const value = this.#count;
    await this.#transit(process);
    this.#journal.note(caller, "read ok", { value });
  }

  /** Simulates network latency. A request is delivered even if its sender crashes. */
  #transit(process: Process): Promise<void> {
    const world = this.#world;
    const atMs = world.nowMs + world.between(0.2, 2);
    return new Promise((resolve) => world.at(atMs, () => process.run(resolve)));
  }
}
