import { html } from './preact.js';
import { useAnswer } from './api.js';
import { Answer, Key, Table, keyLink } from './parts.js';
import { link } from './route.js';
import { count, decode, number, span } from './text.js';

const REFRESH_MILLIS = 2000;
const LEASES_SHOWN = 50;
const ROOT_ONLY = 'Only root may see this, because it names everybody’s keys.';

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
