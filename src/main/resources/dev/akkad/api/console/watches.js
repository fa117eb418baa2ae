import { html } from './preact.js';
import { useAnswer } from './load.js';
import { Answer, Key, Table, Tile } from './parts.js';
import { count, decode, number, visible } from './text.js';

/**
 * @typedef {{key: string, end: string, prefix: boolean}} KeyRange
 * @typedef {{client: string, watchers: number, ranges: KeyRange[], reached: number, waiting: number}} Stream
 * @typedef {Record<'revision' | 'sessions' | 'watchers' | 'slow' | 'waiting', number> & {streams: Stream[]}} Summary
 */

const REFRESH_MILLIS = 2000;
const ROOT_ONLY = 'Only root may see this, because it names everybody’s keys.';
const NUMERIC = ['Watchers', 'Pending events'];

/** @param {KeyRange} props */
function range({ key, end, prefix }) {
  const from = html`<${Key} bytes=${decode(key)} />`;
  if (decode(key) === '\0' && decode(end) === '\0') return html`<div>all keys</div>`;
  if (prefix || !end) return html`<div>${from}${prefix && '…'}</div>`;
  return html`<div>${from} to ${decode(end) === '\0' ? 'the end' : html`<${Key} bytes=${decode(end)} />`}</div>`;
}

/** @param {Stream} stream @param {number} revision */
function row({ client, watchers, ranges, reached, waiting }, revision) {
  const progress = reached
    ? html`<span class="badge warning">${count(Math.max(0, revision - reached), 'revision')} behind</span>
      <small>at revision ${number(reached)}</small>`
    : html`<span class="badge good">up to date</span>`;
  return { cells: [visible(client), ranges.map(range), progress, number(watchers), number(waiting)] };
}

/** @param {Summary} summary */
const view = ({ revision, sessions, watchers, slow, waiting, streams }) => html`<div class="tiles">
    <${Tile} title="Watchers" value=${number(watchers)}>at this member<//>
    <${Tile} title="Slow watchers" value=${number(slow)}>behind revision ${number(revision)}<//>
    <${Tile} title="Pending events" value=${number(waiting)}>not sent yet<//>
  </div>
  <section class="wide" aria-labelledby="streams">
    <h2 id="streams">
      Streams <small>
        ${count(watchers, 'watcher')} on ${count(sessions, 'stream')}
        ${sessions > streams.length && `; showing the ${streams.length} with the longest backlog`}
      </small>
    </h2>
    ${streams.length === 0
      ? html`<p class="empty">No client is watching through this member.</p>`
      : html`<${Table} columns=${['Client', 'Keys', 'Progress', ...NUMERIC]} numeric=${NUMERIC}
          rows=${streams.map((stream) => row(stream, revision))} />`}
  </section>`;

export const Watches = () =>
  html`<${Answer} of=${useAnswer('watches', {}, { everyMillis: REFRESH_MILLIS })} denied=${ROOT_ONLY}>${view}<//>`;
