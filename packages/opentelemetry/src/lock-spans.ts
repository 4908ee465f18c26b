import {
  type GrantedEvent,
  type LeaseEndEvent,
  type LostEvent,
  type RenewedEvent,
  systemClock,
  type WaitEvent,
} from "@holdfast/core";
import { type Attributes, type Span, SpanStatusCode, type Tracer } from "@opentelemetry/api";

/** The application causes these itself, for example in every follower of an election at shutdown. */
const CANCELLATIONS = ["ABORTED", "PROVIDER_CLOSED"];

/** Turns events into spans. Events arrive in the caller's async context, so the active span is the parent. */
export class LockSpans {
  readonly #tracer: Tracer;
  /** One entry per open lease, by lease ID. */
  readonly #holds = new Map<number | undefined, { span: Span; startMs: number }>();

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  recordWait({ name, waitedMs, result, code }: WaitEvent, common: Attributes): void {
    const endMs = systemClock.wallMs();
    const attributes = { ...common, "holdfast.name": name, "holdfast.result": result };
    const span = this.#tracer.startSpan("holdfast wait", {
      startTime: endMs - waitedMs,
      attributes,
    });
    if (code !== undefined) {
      span.setAttribute("error.type", code);
      if (!CANCELLATIONS.includes(code)) span.setStatus({ code: SpanStatusCode.ERROR });
    }
    span.end(endMs);
  }

  startHold({ name, leaseId, fencingToken }: GrantedEvent, common: Attributes): void {
    // A call that began before the subscription has no ID and no known parent.
    if (leaseId === undefined) return;
    const startMs = systemClock.wallMs();
    const attributes = { ...common, "holdfast.name": name };
    const span = this.#tracer.startSpan("holdfast hold", { startTime: startMs, attributes });
    if (fencingToken !== undefined)
      span.setAttribute("holdfast.fencing_token", String(fencingToken));
    this.#holds.set(leaseId, { span, startMs });
  }

  recordFailedRenewal({ leaseId }: RenewedEvent): void {
    this.#holds.get(leaseId)?.span.addEvent("renewal failed");
  }

  recordLoss({ leaseId, why }: LostEvent): void {
    const span = this.#holds.get(leaseId)?.span;
    span?.setAttribute("error.type", "LEASE_LOST");
    span?.setStatus({ code: SpanStatusCode.ERROR, message: why });
  }

  endHold({ leaseId, heldMs = 0 }: LeaseEndEvent, result: string): void {
    const hold = this.#holds.get(leaseId);
    this.#holds.delete(leaseId);
    // The event can be much later than the lease's end: it follows a minimum hold and the backend's response.
    hold?.span.setAttribute("holdfast.result", result).end(hold.startMs + heldMs);
  }

  endAll(): void {
    for (const { span } of this.#holds.values()) span.end();
    this.#holds.clear();
  }
}
