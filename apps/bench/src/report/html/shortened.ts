/** Shortens one of a chart's `labels`. If no excerpt distinguishes it from the others, it gets a number. */
export function shortened(label: string, lengthMax: number, labels: readonly string[]): string {
  if (label.length <= lengthMax) return label;
  const excerpt = excerptOf(label, lengthMax, labels);
  const same = labels.filter((other) => excerptOf(other, lengthMax, labels) === excerpt);
  if (same.length === 1) return excerpt;
  // Sorted, because the charts order their labels differently.
  const long = labels.filter((other) => other.length > lengthMax).toSorted();
  return endsOf(`${label} (${long.indexOf(label) + 1})`, lengthMax);
}

/** Keeps both ends, or the text around the first difference if another label has the same ends. */
function excerptOf(label: string, lengthMax: number, labels: readonly string[]): string {
  const ends = endsOf(label, lengthMax);
  const similar = labels.filter((other) => endsOf(other, lengthMax) === ends);
  const differenceAt = label
    .split("")
    .findIndex((character, at) => similar.some((other) => other[at] !== character));
  if (differenceAt < 0) return ends;
  const start = differenceAt - Math.floor(lengthMax / 3);
  // Each ellipsis is as wide as two characters.
  const end = start + lengthMax - 4;
  return `…${label.slice(start, end)}${end < label.length ? "…" : ""}`;
}

function endsOf(label: string, lengthMax: number): string {
  const half = Math.floor(lengthMax / 2);
  return label.length <= lengthMax ? label : `${label.slice(0, half)}…${label.slice(2 - half)}`;
}
