const MINUTE_SECONDS = 60;
/** Longer durations are shown in minutes. */
const SECONDS_MAX = 120;

/** Formats a duration, rounded up: "44 s" or "15 min". */
export function durationText(seconds: number): string {
  return seconds <= SECONDS_MAX
    ? `${Math.ceil(seconds)} s`
    : `${Math.ceil(seconds / MINUTE_SECONDS)} min`;
}
