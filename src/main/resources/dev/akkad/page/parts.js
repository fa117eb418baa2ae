// Pieces that several screens use.
import { html } from './preact.js';
import { link, spell } from './route.js';
import { shown } from './text.js';

/** A shape, a word and a colour for each role, so that none depends on colour alone. */
const ROLES = {
  leader: ['◆', 'leads', 'good'],
  follower: ['●', 'follows', ''],
  learner: ['○', 'learns', ''],
  candidate: ['▲', 'stands', 'warning'],
  'pre-candidate': ['△', 'seeks', 'warning'],
  starting: ['…', 'starts', 'warning'],
  down: ['✕', 'down', 'failing'],
};
export const roleOf = (role) => ROLES[role] ?? ['?', 'unknown', 'muted'];

export function Role({ role }) {
  const [shape, word, tone] = roleOf(role);
  return html`<span class=${tone}><span aria-hidden="true">${shape} </span>${word}</span>`;
}

export const Key = ({ bytes }) => html`<span class="key">${shown(bytes)}</span>`;
export const folderOf = (key) => key.slice(0, key.lastIndexOf('/') + 1);
export const keyLink = (key, query) => link('keys', spell(folderOf(key)), { ...query, key: spell(key) });

/** Shows `children(data)` once the answer is there. @param {string} [denied] what a refusal for want of rights means */
export function Answer({ of: { data, error }, denied, children }) {
  if (error) {
    const text = error.status ? error.message : 'This member does not answer.';
    return html`<p class="failing" role="alert">${error.status === 403 && denied ? denied : text}</p>`;
  }
  return data ? children(data) : html`<p class="muted">Asking…</p>`;
}

/** @param {{columns: string[], rows: {cells: any[], stale?: boolean}[]}} props */
export function Table({ columns, rows }) {
  return html`<table>
    <thead><tr>${columns.map((column) => html`<th scope="col">${column}</th>`)}</tr></thead>
    <tbody>
      ${rows.map(({ cells: [name, ...cells], stale }) => html`<tr class=${stale ? 'stale' : ''}>
        <th scope="row">${name}</th>
        ${cells.map((cell, i) => html`<td data-label=${columns[i + 1]}>${cell}</td>`)}
      </tr>`)}
    </tbody>
  </table>`;
}

export const tint = (number) => `tint-${number % 6}`;

/** One lane of a timeline. @param {{from: number, to: number, tone: string, height?: number}[]} marks */
export function Lane({ name, begin, end, marks, at }) {
  const x = (time) => (1000 * (time - begin)) / Math.max(1, end - begin);
  return html`<span class="muted">${name}</span>
    <svg viewBox="0 0 1000 10" preserveAspectRatio="none" aria-hidden="true">
      ${marks.map(({ from, to, tone, height = 1 }) => html`<rect class=${tone} x=${x(from)} y=${10 - 10 * height}
        width=${Math.max(0, x(to) - x(from)) + 0.4} height=${10 * height} />`)}
      ${at !== undefined && html`<rect x=${Math.min(997, x(at))} y="0" width="3" height="10" />`}
    </svg>`;
}

/** Joins neighbours of one tone, so that a lane has few marks. */
export function joined(marks) {
  const all = [];
  for (const mark of marks.filter(({ tone }) => tone)) {
    const last = all.at(-1);
    if (last?.tone === mark.tone && last.to >= mark.from) last.to = mark.to;
    else all.push({ ...mark });
  }
  return all;
}

/** The slider under the lanes. @param {(time: number) => string} say */
export function Slider({ begin, end, at, onMove, say }) {
  return html`<span></span>
    <input type="range" aria-label="Moment" aria-valuetext=${say(at)} min=${begin} max=${end} step="any" value=${at}
      onInput=${(event) => onMove(Number(event.target.value))} />
    <span></span>
    <span class="ends muted"><span>${say(begin)}</span><span>${say(end)}</span></span>`;
}
