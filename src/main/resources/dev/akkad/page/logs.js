// The members' logs on one index axis: a column is the same index in every row.
/** @import { NamedState } from './film.js' */
import { html } from './preact.js';
import { tint } from './lanes.js';
import { Role } from './parts.js';
import { count, number, visible } from './text.js';

/** As many entries as a report has terms of. */
const COLUMNS = 12;

/** @param {NamedState} member @param {number} index */
function cell({ last, commit, terms }, index) {
  if (index > last) return html`<span class="cell"></span>`;
  const term = terms[terms.length - 1 - (last - index)];
  if (term === undefined) return html`<span class="cell" title="entry ${number(index)}, in a snapshot">·</span>`;
  return html`<span class="cell ${tint(term)} ${index > commit ? 'uncommitted' : 'committed'}"
    title="entry ${number(index)}, term ${term}">${term}</span>`;
}

/** @param {{members: NamedState[]}} props */
export function Logs({ members }) {
  const top = Math.max(0, ...members.map(({ last }) => last));
  const first = Math.max(1, top - COLUMNS + 1);
  const indexes = Array.from({ length: COLUMNS }, (_, i) => first + i);
  return html`<div class="logs">
    <small>Log index ${number(first)} to ${number(first + COLUMNS - 1)}</small>
    <div class="log axis" aria-hidden="true">
      ${indexes.map((index) => html`<small>${top < 1000 ? index : `’${String(index).slice(-2)}`}</small>`)}
    </div>
    ${members.map((member) => html`<div role="group" aria-label="Log of ${visible(member.name)}">
      <p>
        <strong>${visible(member.name)}</strong> <${Role} role=${member.role} />
        <small>last ${number(member.last)}, commit ${number(member.commit)}</small>
      </p>
      ${top - member.last >= COLUMNS
        ? html`<div class="behind warning">
            ← ${count(top - member.last, 'entry', 'entries')} behind${member.role === 'unknown' && ', as far as known'}
          </div>`
        : html`<div class="log" aria-hidden="true">${indexes.map((index) => cell(member, index))}</div>`}
    </div>`)}
    <ul class="legend">
      <li><span class="cell tint-1 committed">1</span>committed, of term 1</li>
      <li><span class="cell tint-2 uncommitted">2</span>uncommitted, of term 2</li>
    </ul>
  </div>`;
}
