import { html } from './preact.js';
import { useAnswer } from './api.js';
import { Answer, Key, Table } from './parts.js';
import { count, decode, number } from './text.js';

const REFRESH_MILLIS = 2000;
const ROOT_ONLY = 'Only root may see this, because it names everybody’s keys.';

function Range({ range: { key, end, prefix } }) {
  const from = html`<${Key} bytes=${decode(key)} />`;
  if (decode(key) === '\0' && decode(end) === '\0') return html`<div>all keys</div>`;
  if (prefix || !end) return html`<div>${from}${prefix && '…'}</div>`;
  return html`<div>${from} to ${decode(end) === '\0' ? 'the end' : html`<${Key} bytes=${decode(end)} />`}</div>`;
}

function streamRow({ client, watchers, ranges, reached, waiting }, revision) {
  const progress = reached
    ? html`<span class="warning">▲ ${number(reached)}, ${number(Math.max(0, revision - reached))} behind</span>`
    : 'up to date';
  const keys = ranges.map((range) => html`<${Range} range=${range} />`);
  return { cells: [client, number(watchers), keys, progress, number(waiting)] };
}

export function Watches() {
  return html`<section aria-labelledby="watches">
    <h2 id="watches">Watches at this member</h2>
    <${Answer} of=${useAnswer('watches', {}, REFRESH_MILLIS)} denied=${ROOT_ONLY}>${(all) => html`
      <p>
        ${count(all.watchers, 'watcher')} on ${count(all.sessions, 'stream')}; ${number(all.slow)} catching up,
        ${' '}${count(all.waiting, 'event')} waiting.
        ${all.sessions > all.streams.length && ` These are the ${all.streams.length} with the longest backlog.`}
      </p>
      ${all.streams.length > 0 && html`<${Table} rows=${all.streams.map((stream) => streamRow(stream, all.revision))}
        columns=${['client', 'watchers', 'keys', 'revision reached', 'events waiting']} />`}`}<//>
  </section>`;
}
