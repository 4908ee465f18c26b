import { readFile } from "node:fs/promises";
import type { HistoryEvent } from "./history-event.ts";
import { MalformedHistoryError } from "./malformed-history-error.ts";
import { parseEvent } from "./parse-event.ts";

/**
 * Merges the files of all processes of a run into one history, sorted by time. Events with equal times keep their order
 * within a file, and empty lines are ignored.
 *
 * Rejects with {@link MalformedHistoryError} at the first invalid line, or with the error of `readFile`.
 */
export async function readHistory(files: readonly string[]): Promise<readonly HistoryEvent[]> {
  const histories = await Promise.all(
    files.map(async (file) => eventsOf(file, await readFile(file, "utf8"))),
  );
  return inOrder(histories.flat());
}

/** Returns a copy that is stably sorted by time. */
export function inOrder(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
  return [...events].sort((one, other) => one.atNs - other.atNs);
}

function eventsOf(file: string, text: string): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  for (const [index, line] of text.split("\n").entries()) {
    if (line === "") continue;
    try {
      events.push(parseEvent(line));
    } catch (error) {
      throw new MalformedHistoryError(file, index + 1, (error as Error).message);
    }
  }
  return events;
}
