// A lane for each member, client and process of a trace, and its events as a list. Neither grows with the trace.
/** @import { Film, Step } from './film.js' */
/** @import { Mark } from './lanes.js' */
import { html, useMemo, useRef, useState } from './preact.js';
import { append, upTo } from './film.js';
import { Lane, Ticks, tint } from './lanes.js';
import { Segments, toneOf } from './parts.js';
import { count, visible } from './text.js';
import { FAILURE, FAULTS } from './trace.js';

/** @typedef {{film: Film, time: number, format: (time: number) => string, onMove: (time: number) => void}} Props */

/** A row has at most one mark for each of these parts of its width. */
const CELLS = 240;
const ROWS_MAX = 4;
const STEPS_BEFORE_FAILURE = 300;
const SPAN_MILLIS_MIN = 5;
const ZOOM = 3;
const [LISTED_BEFORE, LISTED] = [9, 12];

/** The periods in which a member had one role. @param {Film} film @param {string} name */
export function rolesOf(film, name) {
  const changes = (film.states.get(name) ?? [])
    .filter(({ role, term }, i, all) => role !== all[i - 1]?.role || term !== all[i - 1].term);
  return changes.map(({ at, role, term }, i) => ({
    role, term, from: Math.max(at, film.begin), to: changes[i + 1]?.at ?? film.end,
  })).filter(({ from, to }) => to > from);
}

/** The first row of a lane has its roles or ordinary calls, and further rows all that stands out. @param {Film} film */
function lanesOf(film) {
  /** @type {Map<string, Mark[]>[]} */
  const [plain, notable] = [new Map(), new Map()];
  for (const name of film.states.keys()) {
    plain.set(name, rolesOf(film, name).map(({ role, term, from, to }) => (role === 'leader'
      ? { from, to, tone: tint(term), label: `leader, term ${term}` }
      : { from, to, tone: toneOf(role) || 'quiet', label: role })));
  }
  for (const { who, from, until, tone, text } of film.steps.toSorted((one, other) => one.from - other.from)) {
    const isShownByRole = film.states.has(who) && tone !== 'warning';
    if (!isShownByRole) append(tone ? notable : plain, who, { from, to: until, tone, label: text });
  }
  const others = [...plain.keys(), ...notable.keys()].sort(new Intl.Collator('en', { numeric: true }).compare);
  const failing = film.failures.slice(0, 1).map(({ who }) => who || FAILURE);
  return [...new Set([...failing, FAULTS, ...film.states.keys(), ...others])]
    .filter((name) => plain.has(name) || notable.has(name))
    .map((name) => ({ name, plain: plain.get(name) ?? [], notable: notable.get(name) ?? [] }));
}

/** Of the marks that begin in one cell and look alike, the longest. @param {Mark[]} marks @param {number[]} window */
function thinned(marks, [begin, end]) {
  /** @type {Map<string, Mark>} */
  const kept = new Map();
  for (const mark of marks.filter(({ from, to }) => to >= begin && from <= end)) {
    const cell = `${Math.floor((CELLS * (mark.from - begin)) / (end - begin))} ${mark.tone}`;
    if (mark.to >= (kept.get(cell)?.to ?? -Infinity)) kept.set(cell, mark);
  }
  return [...kept.values()];
}

/** Marks that overlap go to different rows, as far as there are rows. @param {Mark[]} marks */
function packed(marks) {
  /** @type {Mark[][]} */
  const rows = [];
  for (const mark of marks) {
    const row = rows.find((each) => each[each.length - 1].to <= mark.from) ?? rows[ROWS_MAX - 1];
    if (row) row.push(mark);
    else rows.push([mark]);
  }
  return rows;
}

/** As much as led to the failure and can still be told apart. @param {Film} film */
function firstSpan({ failures: [failure], steps, begin, end }) {
  const first = failure && steps[upTo(steps, failure.at) - STEPS_BEFORE_FAILURE];
  return failure ? 1.25 * (failure.at - (first?.at ?? begin)) : end - begin;
}

/** @param {Props} props */
export function Timeline({ film, time, format, onMove }) {
  const lanes = useMemo(() => lanesOf(film), [film]);
  const whole = 1.01 * (film.end - film.begin); // with room for a mark at the very end
  const [wanted, setSpan] = useState(() => firstSpan(film));
  const span = Math.max(SPAN_MILLIS_MIN, Math.min(whole, wanted));
  const shown = useRef({ begin: 0, span: 0 });
  const before = shown.current;
  if (span !== before.span || time < before.begin || time > before.begin + span) {
    const share = before.span ? 0.5 : 0.8;
    shown.current = { begin: Math.max(film.begin, Math.min(film.begin + whole - span, time - share * span)), span };
  }
  const { begin } = shown.current;
  const axis = { begin, end: begin + span, format };
  const rows = useMemo(() => html`<div class="lanes">
    ${lanes.flatMap(({ name, plain, notable }) => {
      const all = [thinned(plain, [begin, axis.end]), ...packed(thinned(notable, [begin, axis.end]))];
      return (all.length > 1 && !plain.length ? all.slice(1) : all).map((marks, i) =>
        html`<${Lane} ...${axis} name=${visible(name)} isContinued=${i > 0} marks=${marks} />`);
    })}
  </div>`, [lanes, begin, span]);
  /** @param {MouseEvent & {target: Element}} event */
  const seek = ({ target, clientX }) => {
    const lane = target.closest('.lane')?.getBoundingClientRect();
    if (lane) onMove(begin + (span * (clientX - lane.left)) / lane.width);
  };
  return html`<section class="timeline" aria-labelledby="timeline">
    <div class="heading">
      <h2 id="timeline">Timeline <small>click to go to a moment</small></h2>
      <button data-key="+" onClick=${() => setSpan(span / ZOOM)}>Zoom in</button>
      <button data-key="-" onClick=${() => setSpan(span * ZOOM)}>Zoom out</button>
    </div>
    <${Ticks} ...${axis} />
    <div class="tracks" onClick=${seek}>
      ${rows}
      <div class="needle"><div style=${{ left: `${(100 * (time - begin)) / span}%` }}></div></div>
    </div>
    <ul class="legend">
      ${[['', 'call'], ['good', 'leased key'], ['warning', 'fault, or no answer'], ['failing', 'down, lost or wrong']]
        .map(([tone, name]) => html`<li><span class="mark ${tone}"></span>${name}</li>`)}
    </ul>
  </section>`;
}

/** The events around the chosen moment. @param {Props} props */
export function Steps({ film, time, format, onMove }) {
  const [search, setSearch] = useState('');
  const [isAll, setAll] = useState(true);
  const [paged, setPaged] = useState({ time, by: 0 });
  const found = useMemo(() => film.steps.filter(({ who, text, tone }) =>
    (isAll || tone) && `${who} ${text}`.toLowerCase().includes(search.toLowerCase())), [film, search, isAll]);
  const passed = upTo(found, time);
  const usual = passed - LISTED_BEFORE;
  const first = Math.max(0, Math.min(found.length - LISTED, usual + (paged.time === time ? paged.by : 0)));
  /** @param {number} rows */
  const page = (rows) => setPaged({ time, by: first + rows - usual });
  /** @param {{target: HTMLInputElement}} event */
  const type = ({ target }) => setSearch(target.value);
  /** @param {Step} step @param {number} i */
  const row = ({ at, who, text, tone }, i) => html`<li>
    <button data-row aria-current=${first + i === passed - 1 || undefined} onClick=${() => onMove(at)}>
      <time class="muted">${format(at)}</time>
      <strong>${visible(who)}</strong>
      <span class=${tone}>${visible(text, '\n')}</span>
    </button>
  </li>`;
  return html`<section aria-labelledby="steps">
    <div class="heading">
      <h2 id="steps">Events <small>${count(found.length, 'event')}</small></h2>
      <input type="search" data-key="/" aria-label="Find events" placeholder="Key, value or name" onInput=${type} />
      <${Segments} label="Which events" chosen=${isAll} onChoose=${setAll}
        choices=${[[true, 'All'], [false, 'Notable']]} />
      <button onClick=${() => page(-LISTED)}>Earlier</button>
      <button onClick=${() => page(LISTED)}>Later</button>
    </div>
    <ul class="rows steps">${found.slice(first, first + LISTED).map(row)}</ul>
  </section>`;
}
