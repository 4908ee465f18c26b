import { html, Markup } from "./markup.ts";
import { pageStyle } from "./page-style.ts";

export interface PageParts {
  readonly title: string;
  /** Shown below the title. */
  readonly head: Markup;
  readonly main: Markup;
  readonly foot: string;
  /** Additional CSS. */
  readonly style?: string;
}

/** Renders a self-contained HTML page, without scripts or external resources. */
export function wholePage({ title, head, main, foot, style = "" }: PageParts): string {
  const page = html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">
<link rel="icon" href="data:,">
<title>${title}</title>
<style>${new Markup(pageStyle + style)}</style>
</head>
<body>
<a class="skip" href="#main">Skip to the report</a>
<header><h1>${title}</h1>
${head}</header>
<main id="main">${main}</main>
<footer><p>${foot}</p></footer>
</body>
</html>
`;
  return page.toString();
}
