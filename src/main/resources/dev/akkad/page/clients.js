// Watches and Leases: what clients hold on to.
import { html } from './preact.js';
import { useAnswer } from './api.js';
import { Answer, Key, Table, keyLink } from './parts.js';
import { link } from './route.js';
import { count, decode, number, span } from './text.js';

const REFRESH_MILLIS = 2000;
const LEASES_SHOWN = 50;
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

const keyRow = (key) => html`<a data-row href=${keyLink(decode(key))}><${Key} bytes=${decode(key)} /></a>`;

function leaseRow({ id, left, granted, keys, count: attached }) {
  const rest = attached > keys.length && html`<div class="muted">and ${number(attached - keys.length)} more</div>`;
  const shownKeys = attached ? [keys.map((key) => html`<div>${keyRow(key)}</div>`), rest] : 'none';
  const timeLeft = left === null ? 'only a leader knows' : span(left * 1000);
  return { cells: [html`<code>${id}</code>`, timeLeft, span(granted * 1000), shownKeys] };
}

function Queue({ queue: { name, seats, count: all } }) {
  const rows = seats.map(({ key, since }, place) => ({
    cells: [place === 0 ? '◆ holds' : `waits, number ${place}`, keyRow(key), number(since)],
  }));
  const title = html`<${Key} bytes=${decode(name).slice(0, -1)} />`;
  if (all === 0) return html`<h3>${title}: too many wait to tell who holds it</h3>`;
  return html`<h3>${title}: ${number(all - 1)} waiting</h3>
    <${Table} columns=${['seat', 'key', 'since revision']} rows=${rows} />`;
}

export function Leases({ route }) {
  const skip = Number(route.query.skip) || 0;
  const leases = useAnswer('leases', { skip }, REFRESH_MILLIS);
  return html`<section aria-labelledby="leases">
      <h2 id="leases">Leases, by time left</h2>
      <${Answer} of=${leases} denied=${ROOT_ONLY}>${({ total, leases: some }) => html`
        <p>
          ${count(total, 'lease')}. A lease deletes its keys unless its client keeps renewing it.
          ${skip > 0 && html` <a href=${link('leases', '', { skip: Math.max(0, skip - LEASES_SHOWN) })}>Previous page</a>`}
          ${total > skip + LEASES_SHOWN
            && html` <a data-key="n" href=${link('leases', '', { skip: skip + LEASES_SHOWN })}>Next page</a>`}
        </p>
        ${some.length > 0 && html`<${Table} columns=${['lease', 'left', 'granted', 'keys']} rows=${some.map(leaseRow)} />`}`}
      <//>
    </section>
    ${leases.data?.queues.length > 0 && html`<section aria-labelledby="queues">
      <h2 id="queues">Locks and elections of these leases</h2>
      ${leases.data.queues.map((queue) => html`<${Queue} key=${queue.name} queue=${queue} />`)}
    </section>`}`;
}
