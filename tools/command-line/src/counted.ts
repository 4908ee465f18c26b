const NUMBER_FORMAT = new Intl.NumberFormat("en");

/** Formats a count with its noun: "1 fault", "2 faults". Pass `many` for an irregular plural. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${NUMBER_FORMAT.format(count)} ${count === 1 ? one : many}`;
}
