/** Returns the lengths of the runs of equal values: 3, 1 and 2 for `a a a b a a`. */
export function runLengths(turns: readonly unknown[]): readonly number[] {
  const lengths: number[] = [];
  for (const [index, turn] of turns.entries()) {
    if (index > 0 && turn === turns[index - 1]) lengths.push((lengths.pop() ?? 0) + 1);
    else lengths.push(1);
  }
  return lengths;
}
