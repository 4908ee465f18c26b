import { events, type LeaseEndEvent, type ReleasedEvent } from "../../api/events.ts";
import type { Settings } from "../options/settings.ts";
import type { HeldLease } from "./held-lease.ts";
import type { Holding } from "./holding.ts";

export function publishGranted({ elapsed, provider }: Settings, lease: HeldLease): void {
  if (!events.granted.hasSubscribers) return;
  const { name, ttlMs, deadlineMs, trace } = lease.holding;
  const { fencingToken, localIndex } = lease;
  const validForMs = Math.max(0, deadlineMs - elapsed.nowWatchfulMs());
  events.granted.publish(
    { name, provider: provider.name, fencingToken, ttlMs, validForMs, localIndex },
    trace,
  );
}

export function publishLost(settings: Settings, holding: Holding, why: string): void {
  if (!events.lost.hasSubscribers) return;
  events.lost.publish({ ...endEvent(settings, holding), why }, holding.trace);
}

export function publishDetached(settings: Settings, holding: Holding): void {
  if (!events.detached.hasSubscribers) return;
  events.detached.publish(endEvent(settings, holding), holding.trace);
}

/** A release after the deadline is published as a loss. A blocked event loop can keep the renewer from noticing it. */
export function publishReleased(
  settings: Settings,
  holding: Holding,
  release: Pick<ReleasedEvent, "outcome" | "handedOn">,
): void {
  const { trace } = holding;
  if (trace !== undefined && trace.closedAtMs >= holding.deadlineMs) {
    publishLost(
      settings,
      holding,
      trace.closedAtMs >= holding.maxHoldAtMs ? "max-hold" : "expired",
    );
  } else if (events.released.hasSubscribers) {
    events.released.publish({ ...endEvent(settings, holding), ...release }, trace);
  }
}

function endEvent({ provider }: Settings, { name, trace }: Holding): LeaseEndEvent {
  return { name, provider: provider.name, ...(trace && { heldMs: trace.heldMs }) };
}
