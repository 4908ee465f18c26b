import { type Clock, systemClock } from "@holdfast/core";

/** Bounds the deferral, because a retry also needs its timer. */
const DEFERRAL_MS_MAX = 2_000;

export interface DeferringClock extends Clock {
  /** Defers timers while `work` runs. A provider does not count the lateness of a timer towards a timeout. */
  withoutTimeouts<Result>(work: () => PromiseLike<Result>): Promise<Result>;
}

/** A clock that keeps a provider's short command timeout out of the healthy phases of a test. */
export function deferringClock(): DeferringClock {
  const deferred = new Set<() => void>();
  let isDeferring = false;
  return {
    ...systemClock,
    setTimer(delayMs, callback, options) {
      const cancel = (): void => {
        deferred.delete(fire);
        timer.cancel();
      };
      const fire = (): void => {
        cancel();
        callback();
      };
      const onDue = (): void => {
        if (isDeferring) {
          deferred.add(fire);
          timer = systemClock.setTimer(DEFERRAL_MS_MAX, fire, options);
        } else callback();
      };
      let timer = systemClock.setTimer(delayMs, onDue, options);
      return { cancel };
    },
    async withoutTimeouts(work) {
      isDeferring = true;
      try {
        return await work();
      } finally {
        isDeferring = false;
        for (const fire of deferred) fire();
      }
    },
  };
}
