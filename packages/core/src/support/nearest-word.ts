/** A typo changes at most half of a word, and either two characters or a third of it. `pool` is not a typo of `pooling`. */
const MISTAKE_SHARE_MAX = 0.5;
const SHORT_WORD_EDITS_MAX = 2;
const LONG_WORD_SHARE_MAX = 1 / 3;
/** Bounds the cost of the edit distance, which is quadratic. */
const WORD_LENGTH_MAX = 64;

/**
 * Returns the entry of `known` that is most similar to `word`, or undefined if none is close.
 *
 * Not for new code: this helper is exported for Holdfast's own packages.
 *
 * @example
 * ```ts
 * nearestWord("prefx", ["url", "prefix"]); // "prefix"
 * ```
 */
export function nearestWord(word: string, known: readonly string[]): string | undefined {
  if (word.length > WORD_LENGTH_MAX) return undefined;
  let best: string | undefined;
  let bestShare = MISTAKE_SHARE_MAX;
  for (const candidate of known) {
    const length = Math.max(word.length, candidate.length);
    const edits = editDistance(word.toLowerCase(), candidate.toLowerCase());
    const share = edits / length;
    if (edits > SHORT_WORD_EDITS_MAX && share > LONG_WORD_SHARE_MAX) continue;
    if (share > bestShare || (share === bestShare && best !== undefined)) continue;
    best = candidate;
    bestShare = share;
  }
  return best;
}

/** The Damerau-Levenshtein distance: insertions, deletions, substitutions and adjacent swaps. */
function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, column) => column)];
  const at = (row: number, column: number) => rows[row]?.[column] ?? 0;
  for (let row = 1; row <= a.length; row += 1) {
    const current = [row];
    rows.push(current);
    for (let column = 1; column <= b.length; column += 1) {
      const isSame = a[row - 1] === b[column - 1];
      const replaced = at(row - 1, column - 1) + (isSame ? 0 : 1);
      const isSwapped = a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      const swapped = isSwapped ? at(row - 2, column - 2) + 1 : replaced;
      current.push(Math.min(replaced, swapped, at(row - 1, column) + 1, at(row, column - 1) + 1));
    }
  }
  return at(a.length, b.length);
}
