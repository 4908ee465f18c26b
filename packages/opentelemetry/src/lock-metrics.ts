import type { LeaseEndEvent, WaitEvent } from "@holdfast/core";
import type { Attributes, MeterProvider } from "@opentelemetry/api";

/** The SDK's default buckets suit milliseconds, but the conventional unit is seconds. */
const BUCKETS_SECONDS = [
  0.001, 0.005, 0.01, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 3600,
];

/** Turns events into measurements. */
export class LockMetrics {
  readonly #provider: () => MeterProvider;
  #cached: Instruments | undefined;

  constructor(provider: () => MeterProvider) {
    this.#provider = provider;
  }

  recordWait({ waitedMs, result, code }: WaitEvent, attributes: Attributes): void {
    const { wait, timeouts, losses, failedRenewals, threadRenewals } = this.#instruments();
    const outcome = { "holdfast.result": result, ...(code && { "error.type": code }) };
    wait.record(waitedMs / 1_000, { ...attributes, ...outcome });
    // Adding zero creates the series, so that an alert on its increase sees the first failure.
    timeouts.add(code === "WAIT_TIMEOUT" ? 1 : 0, attributes);
    losses.add(0, attributes);
    failedRenewals.add(0, attributes);
    threadRenewals.add(0, attributes);
  }

  recordHold({ heldMs }: LeaseEndEvent, result: string, attributes: Attributes): void {
    if (heldMs === undefined) return;
    this.#instruments().hold.record(heldMs / 1_000, { ...attributes, "holdfast.result": result });
  }

  recordLoss(attributes: Attributes): void {
    this.#instruments().losses.add(1, attributes);
  }

  recordFailedRenewal(attributes: Attributes): void {
    this.#instruments().failedRenewals.add(1, attributes);
  }

  recordThreadRenewal(attributes: Attributes): void {
    this.#instruments().threadRenewals.add(1, attributes);
  }

  /** Unlike a tracer, a meter that was created before the SDK started never records anything. */
  #instruments(): Instruments {
    const provider = this.#provider();
    if (this.#cached?.provider !== provider) this.#cached = createInstruments(provider);
    return this.#cached;
  }
}

type Instruments = ReturnType<typeof createInstruments>;

function createInstruments(provider: MeterProvider) {
  const meter = provider.getMeter("holdfast");
  const advice = { explicitBucketBoundaries: BUCKETS_SECONDS };
  const duration = (name: string, description: string) =>
    meter.createHistogram(name, { description, unit: "s", advice });
  const counter = (name: string, description: string) => meter.createCounter(name, { description });
  return {
    provider,
    wait: duration("holdfast.wait.duration", "Time spent waiting for a lock"),
    hold: duration("holdfast.hold.duration", "Time for which a lease was held"),
    timeouts: counter("holdfast.wait.timeouts", "Waits that timed out"),
    losses: counter("holdfast.lease.losses", "Leases that were lost"),
    failedRenewals: counter("holdfast.renewal.failures", "Renewals that were not confirmed"),
    threadRenewals: counter(
      "holdfast.renewal.by_thread",
      "Renewals made during a blocked event loop",
    ),
  };
}
