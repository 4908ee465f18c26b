const VARIANT_LABELS = new Map([
  ["as it comes", "default options"],
  ["as npm delivers it", "installed package"],
]);

/** A column's title on one line. */
export function flatTitle(title: string): string {
  return title.replace("\n", " ");
}

/** Variant titles are keys in stored results and cannot change, so some have a separate label. */
export function variantLabel(title: string): string {
  return title
    .replace(/^[^,]+/, (start) => VARIANT_LABELS.get(start) ?? start)
    .replace(/\bttl\b/, "TTL")
    .replace(/\bplaces\b/, "permits");
}
