import type { RandomStream } from "@holdfast/command-line/random-stream";
import { nsOf } from "./nanoseconds.ts";

export type Direction = "toServer" | "toClient";

/** The range of message delays, in milliseconds. */
export interface DelayTraits {
  readonly msMin: number;
  readonly msMax: number;
  /** The probability that a message is delayed by up to `spikeMsMax` instead. */
  readonly spikeChance: number;
  readonly spikeMsMax: number;
}

/**
 * The network between one client and one server. A blocked direction buffers messages and delivers them when it opens,
 * as TCP retransmission does.
 */
export class Link {
  readonly #random: RandomStream;
  readonly #blocks: Record<Direction, number> = { toServer: 0, toClient: 0 };
  readonly #onOpen: (() => void)[] = [];
  delay: DelayTraits;

  constructor(random: RandomStream, delay: DelayTraits) {
    this.#random = random;
    this.delay = delay;
  }

  isBlocked(direction: Direction): boolean {
    return this.#blocks[direction] > 0;
  }

  delayNs(): number {
    const { msMin, msMax, spikeChance, spikeMsMax } = this.delay;
    const isSpike = spikeChance > 0 && this.#random.chance(spikeChance);
    return nsOf(this.#random.between(msMin, isSpike ? spikeMsMax : msMax));
  }

  /** Blocks one direction until the returned function is called. */
  block(direction: Direction): () => void {
    this.#blocks[direction] += 1;
    let isOpen = false;
    return () => {
      if (isOpen) return;
      isOpen = true;
      this.#blocks[direction] -= 1;
      if (this.#blocks[direction] > 0) return;
      for (const callback of this.#onOpen.splice(0)) callback();
    };
  }

  /** Calls back once, when either direction opens. */
  onceOpen(callback: () => void): void {
    this.#onOpen.push(callback);
  }
}
