/** Groups items by their `why`, so that each reason is printed once. */
export function byReason<Item extends { readonly why?: string }>(
  items: readonly Item[],
): readonly (readonly [why: string, items: readonly Item[]])[] {
  const reasons = new Set(items.flatMap(({ why }) => why ?? []));
  return [...reasons].map((why) => [why, items.filter((item) => item.why === why)]);
}
