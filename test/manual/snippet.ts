/** One block of TypeScript or JavaScript on a page. */
export interface Snippet {
  /** Relative to the repository root. */
  readonly page: string;
  /** The line on which the block starts. */
  readonly line: number;
  readonly text: string;
  readonly language: "ts" | "js";
  /** A `ts fragment` is compiled, a `js jest` is for Jest, an `app` needs a framework; every other block is run. */
  readonly kind: "run" | "fragment" | "jest" | "app";
}

const FENCE = /^```(?<info>[^\n`]*)\n(?<text>[\s\S]*?)^```$/gm;

const KINDS: Readonly<Record<string, Snippet["kind"]>> = {
  fragment: "fragment",
  jest: "jest",
  app: "app",
};

/** The `ts` and `js` blocks of a page, in their order. */
export function snippetsOf(page: string, markdown: string): readonly Snippet[] {
  return [...markdown.matchAll(FENCE)].flatMap(({ index, groups }) => {
    const [language, word] = (groups?.["info"] ?? "").trim().split(" ");
    if (language !== "ts" && language !== "js") return [];
    const line = markdown.slice(0, index).split("\n").length;
    const kind = KINDS[word ?? ""] ?? "run";
    return { page, line, text: groups?.["text"] ?? "", language, kind };
  });
}
