// The clients that load this member most.
import { html, useState } from './preact.js';
import { useAnswer } from './load.js';
import { Answer, Meter, Segments, Table, Tile } from './parts.js';
import { count, millis, number, size, sum, visible } from './text.js';

/**
 * @typedef {'calls' | 'errors' | 'bytesIn' | 'bytesOut' | 'readMicros' | 'watches' | 'delayedMicros' | 'limited'} Field
 * @typedef {{prefix: string, calls: number, bytes: number}} Prefix
 * @typedef {Record<Field, number> & {name: string, prefixes: Prefix[]}} Client
 * @typedef {{seconds: number, clients: Client[], others: Record<Field, number>}} Usage
 */

const REFRESH_MILLIS = 2000;
const ROOT_ONLY = 'Only root may see this, because it names every client and its keys.';
/** @type {{field: Field, title: string, format: (value: number) => string}[]} */
const COLUMNS = [
  { field: 'calls', title: 'Requests', format: number },
  { field: 'errors', title: 'Errors', format: number },
  { field: 'bytesIn', title: 'Bytes in', format: size },
  { field: 'bytesOut', title: 'Bytes out', format: size },
  { field: 'readMicros', title: 'Read time', format: millis },
  { field: 'watches', title: 'Watches', format: number },
];
const TITLES = COLUMNS.map(({ title }) => title);
const ORDERS = [['', 'Load'], ...COLUMNS.map(({ field, title }) => [field, title])];

/** @param {Client} client @param {(field: Field) => number} total */
function row(client, total) {
  const { name, limited, delayedMicros, prefixes } = client;
  const who = html`${visible(name)}
    ${limited > 0 && html`<small class="warning">${count(limited, 'request')} over a limit</small>`}
    ${delayedMicros > 0 && html`<small class="warning">delayed by ${millis(delayedMicros)}</small>`}`;
  const busiest = prefixes.map(({ prefix, calls, bytes }) => html`<div class="prefix">
    ${prefix ? html`<span class="key">${visible(prefix)}</span>` : 'keys without a slash'}
    ${' '}<small>${count(calls, 'request')}, ${size(bytes)}</small>
  </div>`);
  const figures = COLUMNS.map(({ field, format }) => (client[field]
    ? html`${format(client[field])}<${Meter} total=${total(field)} parts=${[client[field]]} />`
    : html`<span class="muted">–</span>`));
  return { cells: [who, busiest, ...figures] };
}

/** @param {Usage} props */
function TopClients({ seconds, clients, others }) {
  const [order, setOrder] = useState(/** @type {Field | ''} */ (''));
  const sorted = order ? clients.toSorted((one, other) => other[order] - one[order]) : clients;
  const hasOthers = COLUMNS.some(({ field }) => others[field] > 0);
  const all = hasOthers ? [...sorted, { ...others, name: 'all others', prefixes: [] }] : sorted;
  /** @param {Field} field */
  const total = (field) => sum(all.map((client) => client[field]));
  return html`<div class="tiles">
      <${Tile} title="Clients" value="${number(clients.length)}${hasOthers ? '+' : ''}">in the last ${seconds} s<//>
      <${Tile} title="Requests" value=${number(total('calls'))}>${count(total('errors'), 'error')}<//>
      <${Tile} title="Bytes out" value=${size(total('bytesOut'))}>${size(total('bytesIn'))} in<//>
      <${Tile} title="Over a limit" value=${number(total('limited'))}>delayed by ${millis(total('delayedMicros'))}<//>
    </div>
    <section class="clients wide" aria-labelledby="clients">
      <div class="heading">
        <h2 id="clients">Top clients <small>of this member</small></h2>
        <small>Sort by</small>
        <${Segments} label="Sort by" choices=${ORDERS} chosen=${order} onChoose=${setOrder} />
      </div>
      ${all.length === 0
        ? html`<p class="empty">No client has called this member in the last ${seconds} s.</p>`
        : html`<${Table} columns=${['Client', 'Busiest prefixes', ...TITLES]} numeric=${TITLES}
            rows=${all.map((client) => row(client, total))} />`}
    </section>`;
}

export const Clients = () => html`<${Answer} of=${useAnswer('clients', {}, { everyMillis: REFRESH_MILLIS })} denied=${ROOT_ONLY}>
  ${(/** @type {Usage} */ usage) => html`<${TopClients} ...${usage} />`}
<//>`;
