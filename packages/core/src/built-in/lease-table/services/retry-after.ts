/**
 * Converts an HTTP `Retry-After` header to milliseconds, for `Fault.retryAfterMs`. Returns undefined unless the header
 * is a number of seconds.
 *
 * @example
 * ```ts
 * const retryAfterMs = parseRetryAfter(response.headers.get("retry-after"));
 * ```
 */
export function parseRetryAfter(header: string | null | undefined): number | undefined {
  return /^\d{1,6}$/.test(header ?? "") ? Number(header) * 1_000 : undefined;
}
