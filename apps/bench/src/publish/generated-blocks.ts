/** The text of each generated block in a page, by block name. */
export type Blocks = Readonly<Record<string, string>>;

const CLOSING = "<!-- /bench -->";
const BLOCK = /<!-- bench:(?<name>\w+) -->\n.*?<!-- \/bench -->/gs;

/** Replaces the generated blocks in a page. Throws a `RangeError` for an unknown block name. */
export function withBlocks(page: string, blocks: Blocks): string {
  return page.replaceAll(BLOCK, (_block, name: string) => {
    const text = blocks[name];
    if (text === undefined) throw new RangeError(`there is no block ${name}`);
    return `<!-- bench:${name} -->\n\n${text}\n\n${CLOSING}`;
  });
}
