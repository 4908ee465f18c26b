/**
 * Returns the host's monotonic clock in microseconds. Unlike `performance.now()`, its values are comparable between
 * processes on one machine.
 */
export function hostUs(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1e6 + nanoseconds / 1e3;
}
