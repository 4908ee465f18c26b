import assert from "node:assert/strict";

/** Fails the case unless each fencing token is higher than the one before it. */
export function assertRising(tokens: readonly bigint[]): void {
  for (const [index, token] of tokens.entries()) {
    const previous = tokens[index - 1];
    if (previous === undefined) continue;
    const detail = `token ${token} after ${previous}, at holder ${index}`;
    assert.ok(token > previous, `the fencing token did not rise: ${detail}`);
  }
}
