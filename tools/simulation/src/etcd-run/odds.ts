import type { RandomStream } from "@holdfast/command-line/random-stream";
import type { Call, EtcdScenario, Fault, Target } from "./scenario.ts";

/** Decides when the calls and faults of a scenario occur. */
export class Odds {
  /** Once true, no new fault starts and the workers finish. */
  isHealing = false;
  readonly #scenario: EtcdScenario;
  readonly #random: RandomStream;
  readonly #rates = new Map<string, number>();

  constructor(scenario: EtcdScenario, random: RandomStream) {
    this.#scenario = scenario;
    this.#random = random;
  }

  /** Some seeds use a call at almost every opportunity. */
  uses(call: Call): boolean {
    return (
      this.#scenario.calls.includes(call) && this.#random.chance(this.#rate(call, [0.3, 0.6, 0.9]))
    );
  }

  hits(fault: Fault, rate: number): boolean {
    return !this.isHealing && this.#scenario.faults.includes(fault) && this.#random.chance(rate);
  }

  /** A seed disturbs a few kinds of message often and spares the others, so that leases live long enough to meet a race. */
  rateOf(message: Target): number {
    const { faultRate, targets } = this.#scenario;
    if (targets) return targets[message] ?? this.#rate(message, [0, 0, faultRate]);
    return this.#rate(message, [
      0,
      0,
      faultRate,
      message.startsWith("move") ? 0.8 : faultRate,
      0.6,
    ]);
  }

  #rate(subject: string, choices: readonly number[]): number {
    const rate = this.#rates.get(subject) ?? this.#random.pick(choices);
    this.#rates.set(subject, rate);
    return rate;
  }
}
