import type { Clock, Timer } from "@holdfast/core";
import type { Session } from "../driver/session.ts";
import { HEARTBEAT } from "../protocol/sql.ts";

/** A session that holds locks is idle for at most twice this time. */
const CHECK_INTERVAL_MS = 10_000;

/** Sends heartbeats between the renewals of a long TTL, because a proxy that closes an idle connection ends its locks. */
export function keepAlive(session: Session, clock: Clock, hasHolders: () => boolean): void {
  const arm = (): Timer => clock.setTimer(CHECK_INTERVAL_MS, check, { ref: false });
  const check = (): void => {
    const isIdle = !session.isBusy && clock.monotonicMs() - session.sentAtMs >= CHECK_INTERVAL_MS;
    if (isIdle && hasHolders()) session.run(HEARTBEAT).catch(() => undefined);
    timer = arm();
  };
  let timer = arm();
  session.onEnd(() => timer.cancel());
}
