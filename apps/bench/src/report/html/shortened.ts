/** Shortens a chart's label. Keeps both ends, because similar names differ at their start or their end. */
export function shortened(label: string, lengthMax: number): string {
  const half = Math.floor(lengthMax / 2);
  return label.length <= lengthMax ? label : `${label.slice(0, half)}…${label.slice(2 - half)}`;
}
