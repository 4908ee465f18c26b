import { type HistoryEvent, operations, phases } from "./history-event.ts";

/** Returns a description of the expected value, or undefined if the value is valid. */
type FieldRule = (value: unknown) => string | undefined;

const text: FieldRule = (value) => (typeof value === "string" ? undefined : "a string");
const wholeNs: FieldRule = (value) =>
  Number.isSafeInteger(value) ? undefined : "a whole number of nanoseconds";
const count: FieldRule = (value) =>
  Number.isSafeInteger(value) && Number(value) > 0 ? undefined : "a positive whole number";
const duration: FieldRule = (value) =>
  typeof value === "number" && value > 0 ? undefined : "a positive number of milliseconds";
const oneOf =
  (words: readonly string[]): FieldRule =>
  (value) =>
    words.includes(value as string) ? undefined : `one of ${words.join(", ")}`;

const required: Readonly<Record<string, FieldRule>> = {
  atNs: wholeNs,
  process: text,
  client: text,
  hold: text,
  name: text,
  operation: oneOf(operations),
  phase: oneOf(phases),
};

const optional: Readonly<Record<string, FieldRule>> = {
  token: (value) =>
    typeof value === "string" && /^\d+$/.test(value) ? undefined : "a string of decimal digits",
  ttlMs: duration,
  waitMs: duration,
  minHoldMs: duration,
  units: count,
  atMost: count,
  setSize: count,
  validUntilNs: wholeNs,
  value: (value) => (Number.isSafeInteger(value) ? undefined : "a whole number"),
  detail: text,
};

/** Parses one line. Throws an `Error` that describes the first invalid field. */
export function parseEvent(line: string): HistoryEvent {
  let parsed: unknown;
  try {
    parsed = JSON.parse(line);
  } catch {
    throw new Error("not JSON");
  }
  if (typeof parsed !== "object" || parsed === null || Array.isArray(parsed)) {
    throw new Error("not a JSON object");
  }
  const missing = Object.keys(required).find((field) => !Object.hasOwn(parsed, field));
  if (missing !== undefined) throw new Error(`${missing} is missing`);
  for (const [field, value] of Object.entries(parsed)) {
    const rule = required[field] ?? optional[field];
    if (rule === undefined) throw new Error(`unknown field ${JSON.stringify(field)}`);
    const wanted = rule(value);
    if (wanted !== undefined) {
      throw new Error(`${field} is ${JSON.stringify(value)} and should be ${wanted}`);
    }
  }
  return parsed as HistoryEvent;
}
