const BLOCKS = ["▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"] as const;

/**
 * Draws values as block characters, scaled from zero (or a negative minimum) to the maximum. A missing value is a
 * space.
 */
export function sparkline(values: readonly (number | null)[]): string {
  const known = values.filter((value) => value !== null);
  const low = Math.min(0, ...known);
  const high = Math.max(0, ...known);
  return values.map((value) => (value === null ? " " : blockOf(value, low, high))).join("");
}

function blockOf(value: number, low: number, high: number): string {
  const share = high === low ? 0 : (value - low) / (high - low);
  return BLOCKS[Math.round(share * (BLOCKS.length - 1))] ?? " ";
}

/** Returns whether the stream is a terminal that can display block characters. The Linux console lacks some. */
export function supportsSparklines(
  stream: { readonly isTTY?: boolean },
  terminal: string | undefined = process.env["TERM"],
): boolean {
  return stream.isTTY === true && terminal !== "linux" && terminal !== "dumb";
}
