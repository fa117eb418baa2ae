// Pieces that several screens use.
/** @import { View } from './preact.js' */
import { html } from './preact.js';
import { link, spell } from './route.js';
import { dateTime, shown } from './text.js';

const NAME_LENGTH_MAX = 120;

/** @type {Record<string, string>} */
const ROLE_TONES = {
  leader: 'accent',
  candidate: 'warning',
  'pre-candidate': 'warning',
  starting: 'warning',
  silent: 'warning',
  down: 'failing',
};

/** @param {string} role */
export const toneOf = (role) => ROLE_TONES[role] ?? '';

/** @param {{role?: string}} props */
export const Role = ({ role = 'unknown' }) => html`<span class="badge ${toneOf(role)}">${role}</span>`;

/** A long name keeps both ends, because names tend to differ at the last. @param {{bytes: string}} props */
export function Key({ bytes }) {
  const name = [...shown(bytes)];
  if (name.length > NAME_LENGTH_MAX) name.splice(NAME_LENGTH_MAX / 2, name.length - NAME_LENGTH_MAX + 1, '…');
  return html`<span class="key">${name.join('')}</span>`;
}

/** @param {string} key */
export const folderOf = (key) => key.slice(0, key.lastIndexOf('/') + 1);

/** @param {string} key @param {object} [query] */
export const keyLink = (key, query) => link('keys', spell(folderOf(key)), { ...query, key: spell(key) });

/** Marks data that may no longer be true. @param {{at?: number, children: View}} props */
export const AsOf = ({ at, children }) => at && html`<p class="warning as-of">As of ${dateTime(at)}. ${children}</p>`;

/**
 * Shows `children(data)` once the answer is there.
 * @template T
 * @param {object} props
 * @param {Omit<import('./load.js').Result, 'data'> & {data?: T}} props.of
 * @param {string} [props.denied] what a refusal for want of rights means
 * @param {(data: T) => View} props.children
 */
export function Answer({ of: { data, error, at, isLate }, denied, children }) {
  if (error?.status === 403 && denied) return html`<p class="empty" role="alert">${denied}</p>`;
  if (error) {
    return html`<p class="failing" role="alert">${error.status ? error.message : 'This member does not answer.'}</p>`;
  }
  if (!data) return html`<p class="muted">Loading…</p>`;
  return html`${isLate && html`<${AsOf} at=${at}>Waiting for newer data.<//>`}${children(data)}`;
}

/** @param {{columns: string[], numeric?: string[], rows: {cells: View[]}[]}} props */
export function Table({ columns, numeric = [], rows }) {
  const classes = columns.map((column) => (numeric.includes(column) ? 'numeric' : ''));
  return html`<table>
    <thead><tr>${columns.map((column, i) => html`<th scope="col" class=${classes[i]}>${column}</th>`)}</tr></thead>
    <tbody>
      ${rows.map(({ cells: [name, ...cells] }) => html`<tr>
        <th scope="row">${name}</th>
        ${cells.map((cell, i) => html`<td class=${classes[i + 1]} data-label=${columns[i + 1]}>${cell}</td>`)}
      </tr>`)}
    </tbody>
  </table>`;
}

/** A headline figure. @param {{title: string, value: View, isWide?: boolean, children?: View}} props */
export const Tile = ({ title, value, isWide, children }) => html`<section class="tile ${isWide ? 'double' : ''}">
  <h2>${title}</h2>
  <strong>${value}</strong>
  <small>${children}</small>
</section>`;

/** A stacked bar; the figures stand beside it as text. @param {{total: number, parts: number[]}} props */
export const Meter = ({ total, parts }) => html`<span class="meter" aria-hidden="true">
  ${parts.map((part) => html`<span style=${{ width: `${(100 * part) / (total || 1)}%` }}></span>`)}
</span>`;

/**
 * @template T
 * @param {{label: string, choices: [T, string][], chosen: T, onChoose: (value: T) => void}} props
 */
export function Segments({ label, choices, chosen, onChoose }) {
  return html`<div class="segments" role="group" aria-label=${label}>
    ${choices.map(([value, text]) =>
      html`<button aria-pressed=${value === chosen} onClick=${() => onChoose(value)}>${text}</button>`)}
  </div>`;
}
