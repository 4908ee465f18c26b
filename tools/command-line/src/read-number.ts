import { UsageError } from "./usage-error.ts";

/** An inclusive range. */
interface Range {
  readonly min: number;
  readonly max: number;
  /** Default: false. */
  readonly isWhole?: boolean;
}

/**
 * Validates a numeric flag. Returns undefined if it is absent, and throws a {@link UsageError} if it is out of range.
 */
export function readNumber(flag: string, input: unknown, range: Range): number | undefined {
  if (input === undefined) return undefined;
  const value = typeof input === "number" ? input : Number.NaN;
  const fits = value >= range.min && value <= range.max;
  if (fits && (range.isWhole !== true || Number.isInteger(value))) return value;
  const kind = range.isWhole === true ? "a whole number" : "a number";
  const wanted = `--${flag} takes ${kind} from ${range.min} to ${range.max}`;
  throw new UsageError(input === true ? wanted : `${wanted}, not "${String(input)}"`);
}
