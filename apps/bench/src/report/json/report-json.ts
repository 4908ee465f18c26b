/** Matches an indented array of numbers. It cannot match inside a string, where line breaks are escaped. */
const NUMBER_LIST = /\[\n\s*((?:(?:-?[\d.e+-]+|null),?\s+)+)\]/g;

/** Serializes a report as indented JSON, with each array of numbers on one line. */
export function reportJson(report: object): string {
  const text = JSON.stringify(report, undefined, 2);
  const dense = text.replaceAll(
    NUMBER_LIST,
    (_list, items: string) => `[${items.trim().replaceAll(/\s+/g, " ")}]`,
  );
  return `${dense}\n`;
}
