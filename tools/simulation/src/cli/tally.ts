import type { ChunkResult, FailedSeed } from "./seed-message.ts";

/** The totals of all seeds that have finished. */
export class Tally {
  readonly failed: FailedSeed[] = [];
  seedCount = 0;
  eventCount = 0;

  get violationCount(): number {
    return this.failed.reduce((count, { violations }) => count + violations.length, 0);
  }

  add(result: ChunkResult): void {
    this.seedCount += result.chunk.seedCount;
    this.eventCount += result.eventCount;
    this.failed.push(...result.failed);
  }

  /** The last line of the command's output. */
  summary(): string {
    return `${this.seedCount} seeds, ${this.eventCount} events, ${this.violationCount} violations`;
  }
}
