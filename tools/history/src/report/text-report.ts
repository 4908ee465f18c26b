import type { HistoryEvent } from "../history-event.ts";
import { inMilliseconds } from "../in-milliseconds.ts";
import type { Violation } from "../violation.ts";

/** The most events that are printed for one violation. */
const EVENTS_MAX = 40;

/** A violation that can also come from outside this package's checkers. */
type Reportable = Omit<Violation, "checker"> & { readonly checker: string };

/** Formats each violation with its events. Times are relative to the first event. */
export function textReport(violations: readonly Reportable[]): string {
  return violations.map(violationText).join("\n");
}

function violationText({ checker, name, message, events }: Reportable): string {
  const shown = events.slice(0, EVENTS_MAX);
  const startNs = shown[0]?.atNs ?? 0;
  const rows = shown.map((event) => rowOf(event, startNs));
  const widths = rows.reduce<readonly number[]>(
    (widest, row) => row.map((cell, index) => Math.max(cell.length, widest[index] ?? 0)),
    [],
  );
  const lines = rows.map(([time = "", ...cells]) => {
    const padded = cells.map((cell, index) => cell.padEnd(widths[index + 1] ?? 0));
    return `  ${[time.padStart(widths[0] ?? 0), ...padded].join("  ").trimEnd()}\n`;
  });
  const more = events.length - shown.length;
  const rest = more > 0 ? `  and ${more} more events\n` : "";
  const where = name === "" ? "" : ` of ${printable(name)}`;
  return `${checker}${where}: ${printable(message)}\n${lines.join("")}${rest}`;
}

function rowOf(event: HistoryEvent, startNs: number): readonly string[] {
  const { atNs, process, client, hold, operation, phase } = event;
  const who = client === process || client === "" ? process : `${process} ${client}`;
  const time =
    atNs === startNs ? `at ${inMilliseconds(atNs)}` : `+ ${inMilliseconds(atNs - startNs)}`;
  return [time, who, hold, `${operation} ${phase}`, detailsOf(event)].map(printable);
}

function detailsOf(event: HistoryEvent): string {
  const { atNs, token, ttlMs, minHoldMs, units, atMost, validUntilNs, value, detail } = event;
  return [
    token === undefined ? [] : `token ${token}`,
    ttlMs === undefined ? [] : `ttl ${ttlMs} ms`,
    minHoldMs === undefined ? [] : `minimum hold ${minHoldMs} ms`,
    units === undefined ? [] : `permits ${units} of ${atMost ?? "unlimited"}`,
    validUntilNs === undefined ? [] : `valid for ${inMilliseconds(validUntilNs - atNs)}`,
    value === undefined ? [] : `counted ${value}`,
    detail ?? [],
  ]
    .flat()
    .join(", ");
}

/** Escapes control characters, because lock names are user input and the report goes to a terminal. */
function printable(text: string): string {
  return text.replaceAll(/\p{Cc}/gu, (character) => {
    const code = character.codePointAt(0) ?? 0;
    return `\\u${code.toString(16).padStart(4, "0")}`;
  });
}
