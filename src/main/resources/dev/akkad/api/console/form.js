/**
 * A form's submit handler that stays on the page.
 * @param {(fields: Record<string, string>) => void} use gets the text of each field by its name
 * @returns {(event: SubmitEvent & {target: HTMLFormElement}) => void}
 */
export const withFields = (use) => (event) => {
  event.preventDefault();
  use(Object.fromEntries(Array.from(new FormData(event.target), ([name, value]) => [name, String(value)])));
};
