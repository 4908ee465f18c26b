import { html, Markup } from "@holdfast/command-line/markup";
import { type PlotOptions, plot } from "@observablehq/plot";
import { parseHTML } from "linkedom";

const { document } = parseHTML("<html></html>");

/** Draws a chart as one SVG image. `name` is its accessible label. */
export function plotMarkup(name: string, options: PlotOptions): Markup {
  const drawn = plot({ document, className: "chart", ...options });
  // A content security policy may forbid inline styles.
  drawn.querySelector("style")?.remove();
  for (const part of drawn.querySelectorAll("[aria-label]")) part.removeAttribute("aria-label");
  const attributes = { xmlns: "http://www.w3.org/2000/svg", role: "img" };
  for (const [key, value] of Object.entries(attributes)) drawn.setAttribute(key, value);
  // linkedom escapes only the quotes in an attribute, and the name can contain a user's text.
  return html`<svg aria-label="${name}"${new Markup(drawn.outerHTML.slice("<svg".length))}`;
}
