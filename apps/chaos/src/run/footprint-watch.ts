import type { Footprint } from "@holdfast/backends";
import type { ReportProblem } from "./problem.ts";

interface FootprintWatchOptions {
  /** The documented limits for one provider. */
  readonly limits: Footprint;
  /** Measures all clients together on the server. It rejects or blocks while a server is down. */
  readonly measure: () => Promise<Footprint>;
  /** The number of providers that can have connections on the server now. */
  readonly providerCount: () => number;
  readonly reportProblem: ReportProblem;
}

/** The result of sampling the footprint during a run. */
export interface FootprintPeak extends Footprint {
  readonly sampleCount: number;
}

const SAMPLE_EVERY_MS = 1_000;

/** Checks G-14 by sampling the servers' connections and outstanding requests until it is disposed of. */
export class FootprintWatch implements Disposable {
  peak: FootprintPeak = { connections: 0, requests: 0, sampleCount: 0 };
  readonly #options: FootprintWatchOptions;
  readonly #timer = setInterval(() => void this.sample(), SAMPLE_EVERY_MS);
  #isMeasuring = false;

  constructor(options: FootprintWatchOptions) {
    this.#options = options;
  }

  /** Takes one sample, unless the previous one is still blocked on the server. */
  async sample(): Promise<void> {
    if (this.#isMeasuring) return;
    this.#isMeasuring = true;
    const footprint = await this.#options.measure().catch(() => undefined);
    this.#isMeasuring = false;
    if (footprint !== undefined) this.#check(footprint);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #check(footprint: Footprint): void {
    const { limits, providerCount, reportProblem } = this.#options;
    this.peak = {
      connections: Math.max(this.peak.connections, footprint.connections),
      requests: Math.max(this.peak.requests, footprint.requests),
      sampleCount: this.peak.sampleCount + 1,
    };
    const count = providerCount();
    for (const key of ["connections", "requests"] as const) {
      if (footprint[key] <= count * limits[key]) continue;
      const allowed = `${count} providers may have ${limits[key]} each`;
      reportProblem("footprint", `a server has ${footprint[key]} ${key}, but ${allowed}`);
    }
  }
}
