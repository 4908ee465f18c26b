/**
 * Restores a form's values and saves every change, so that a deselected backend stays deselected. It uses local storage,
 * because a result that opens in a new tab has no session storage. Each `scope` has its own values.
 */
export function persistValues(form: HTMLFormElement, scope: string): void {
  const storage = availableStorage();
  if (storage === undefined) return;
  for (const input of form.querySelectorAll("input")) {
    const key = `${scope} ${form.id} ${input.name} ${input.defaultValue}`;
    const saved = storage.getItem(key);
    if (saved !== null && saved !== stateOf(input)) restore(input, saved);
    form.addEventListener("input", ({ target }) => {
      // Saving unchanged fields would undo the changes of another tab.
      if (target === input || target === form) storage.setItem(key, stateOf(input));
    });
    form.addEventListener("reset", () => storage.removeItem(key));
  }
}

function stateOf({ type, checked, value }: HTMLInputElement): string {
  return type === "checkbox" ? String(checked) : value;
}

function restore(input: HTMLInputElement, state: string): void {
  if (input.type === "checkbox") input.checked = state === "true";
  else input.value = state;
  // A collapsed field would change the next run unnoticed.
  input.closest("form details")?.setAttribute("open", "");
}

/** A browser that blocks site data throws on access. */
function availableStorage(): Storage | undefined {
  try {
    return localStorage;
  } catch {
    return undefined;
  }
}
