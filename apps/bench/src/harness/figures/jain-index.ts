/**
 * Jain's fairness index: 1 if all shares are equal (or zero), and 1/n if one share has everything. See Jain, Chiu and
 * Hawe, A Quantitative Measure of Fairness (DEC-TR-301, 1984).
 */
export function jainIndex(shares: readonly number[]): number {
  const sum = shares.reduce((total, share) => total + share, 0);
  const squares = shares.reduce((total, share) => total + share * share, 0);
  return squares === 0 ? 1 : (sum * sum) / (shares.length * squares);
}
