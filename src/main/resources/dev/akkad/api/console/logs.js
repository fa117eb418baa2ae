// The members' logs on one index axis: a column is the same index in every row.
/** @import { Disk, NamedState } from './film.js' */
import { html } from './preact.js';
import { tint } from './lanes.js';
import { Role } from './parts.js';
import { count, number, visible } from './text.js';

/** As many entries as a report has terms of. */
const COLUMNS = 12;

/** @param {Disk | undefined} disk @param {number} index */
const termOnDisk = (disk, index) =>
  (disk && index <= disk.last ? disk.starts.find(([first]) => first <= index)?.[1] : undefined);

/** A disk may still have an entry that the member has replaced in memory. @param {NamedState} member @param {number} index */
function entryOf({ last, terms, disk }, index) {
  const written = termOnDisk(disk, index);
  const term = terms[terms.length - 1 - (last - index)] ?? written;
  return { term, isDurable: Boolean(disk && index <= disk.last && (written ?? term) === term) };
}

/** @param {NamedState} member @param {number} index @param {string} mark a further class */
function cell(member, index, mark) {
  const { term, isDurable } = entryOf(member, index);
  if (index > member.last && !isDurable) return html`<span class="cell ${mark}"></span>`;
  const place = isDurable ? 'durable' : '';
  if (term === undefined) {
    const title = `entry ${number(index)}, ${member.disk && !isDurable ? 'in memory' : 'in a snapshot'}`;
    return html`<span class="cell ${place} ${mark}" title=${title}>·</span>`;
  }
  return html`<span class="cell ${tint(term)} ${index > member.commit ? 'uncommitted' : 'committed'} ${place} ${mark}"
    title="entry ${number(index)}, term ${term}">${term}</span>`;
}

/** Where a member has the entry that a failure speaks of. @param {{member: NamedState, index: number}} props */
function Place({ member, index }) {
  const { term, isDurable } = entryOf(member, index);
  if (index > member.last && !isDurable) return html`<span class="badge place">missing</span>`;
  return html`<span class="badge place ${isDurable ? 'good' : 'warning'}">
    ${isDurable ? 'on disk' : 'only in memory'}${term && `, of term ${term}`}
  </span>`;
}

/** @param {{members: NamedState[], entry?: number}} props the column of `entry` is in view, and marked */
export function Logs({ members, entry }) {
  const top = Math.max(0, ...members.map(({ last }) => last));
  const first = Math.max(1, Math.min(top - COLUMNS + 1, (entry ?? Infinity) - COLUMNS / 2));
  const indexes = Array.from({ length: COLUMNS }, (_, i) => first + i);
  /** @param {number} index */
  const mark = (index) => (index === entry ? 'asked' : '');
  /** @param {NamedState} member */
  const row = (member) => {
    if (!member.isKnown) return html`<div class="behind muted">state unknown</div>`;
    if (member.last >= first || top - member.last < COLUMNS) {
      return html`<div class="log" aria-hidden="true">${indexes.map((index) => cell(member, index, mark(index)))}</div>`;
    }
    return html`<div class="behind warning">
      ← ${count(top - member.last, 'entry', 'entries')} behind${member.role === 'unknown' && ', as far as known'}
    </div>`;
  };
  return html`<div class="logs">
    <small>Log index ${number(first)} to ${number(first + COLUMNS - 1)}</small>
    <div class="log axis" aria-hidden="true">
      ${indexes.map((index) =>
        html`<small class=${mark(index)}>${top < 1000 ? index : `’${String(index).slice(-2)}`}</small>`)}
    </div>
    ${members.map((member) => html`<div role="group" aria-label="Log of ${visible(member.name)}">
      <p>
        <strong>${visible(member.name)}</strong> <${Role} role=${member.role} />
        ${entry !== undefined && member.disk && html`<${Place} member=${member} index=${entry} />`}
        ${member.isKnown && html`<small>
          last ${number(member.last)}, ${member.disk && `on disk ${number(member.disk.last)}, `}commit ${number(member.commit)}
        </small>`}
      </p>
      ${row(member)}
    </div>`)}
    <ul class="legend">
      <li><span class="cell tint-1 committed">1</span>committed, of term 1</li>
      <li><span class="cell tint-2 uncommitted">2</span>uncommitted, of term 2</li>
      ${members.some(({ disk }) => disk) && html`<li><span class="cell durable"></span>on disk</li>`}
    </ul>
  </div>`;
}
