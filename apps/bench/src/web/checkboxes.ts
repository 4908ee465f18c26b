import { html, type Markup } from "@holdfast/command-line/markup";

/** An item that a form can select. */
export interface Choice {
  readonly id: string;
  readonly title: string;
  readonly about?: string;
  readonly isDefault: boolean;
}

/** Renders a group of checkboxes that submit their ids as the field `name`. */
export function checkboxes(legend: string, name: string, choices: readonly Choice[]): Markup {
  return html`<fieldset><legend>${legend}</legend>${choices.map(
    ({ id, title, about, isDefault }) =>
      html`<label><input type="checkbox" name="${name}" value="${id}"${isDefault ? html` checked` : undefined}> <span>${title}${about && html` <small>${about}</small>`}</span></label>`,
  )}</fieldset>`;
}
