import type { HistoryEvent, Operation, Phase } from "../../src/history-event.ts";
import { MemoryRecorder } from "../../src/recorder.ts";
import type { Process } from "./process.ts";
import type { World } from "./world.ts";

/** The optional fields of an event. */
export type Details = Partial<
  Pick<HistoryEvent, "token" | "ttlMs" | "validUntilNs" | "value" | "detail">
>;

/** Records the history of a run. */
export class Journal {
  readonly #recorder: MemoryRecorder;

  constructor(world: World) {
    this.#recorder = new MemoryRecorder(() => world.nowNs());
  }

  get events(): readonly HistoryEvent[] {
    return this.#recorder.events;
  }

  /** Records a holder's call or notification. */
  note(
    {
      process,
      hold,
      name,
    }: { readonly process: Process; readonly hold: string; readonly name: string },
    what: `${Operation} ${Phase}`,
    details: Details = {},
  ): void {
    const [operation, phase] = what.split(" ") as [Operation, Phase];
    const client = process.name;
    this.#recorder.record({ process: client, client, hold, name, operation, phase, ...details });
  }

  /** Records a crash, pause or fault. */
  fact(operation: Operation, process: string, hold = ""): void {
    this.#recorder.record({ process, client: "", hold, name: "", operation, phase: "ok" });
  }

  leftover(name: string, detail: string): void {
    const operation = "leftover";
    const who = { process: "", client: "", hold: "", name, operation, phase: "ok" } as const;
    this.#recorder.record({ ...who, detail });
  }
}
