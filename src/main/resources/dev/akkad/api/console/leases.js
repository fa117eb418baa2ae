// The screen Leases, with the locks and elections that are built on them.
import { html } from './preact.js';
import { withFields } from './form.js';
import { useAnswer } from './load.js';
import { Answer, Key, Meter, Table, keyLink } from './parts.js';
import { go, link } from './route.js';
import { binaryOf, count, decode, duration, encode, number } from './text.js';

/**
 * @typedef {{id: string, left: number | null, granted: number, keys: string[], count: number}} Lease
 * @typedef {{key: string, since: number}} Candidate
 * @typedef {{name: string, count: number, seats: Candidate[], proposal?: string}} Queue
 * @typedef {{search: string, skip: number}} Place
 */

const REFRESH_MILLIS = 2000;
const LEASES_SHOWN = 50;
const ROOT_ONLY = 'Only root may see this, because it names everybody’s keys.';

/** @param {number} hidden */
const andMore = (hidden) => hidden > 0 && html`<small>and ${number(hidden)} more</small>`;

/** @param {string} key @param {string} [label] */
const keyLine = (key, label = key) => html`<div><a data-row href=${keyLink(key)}><${Key} bytes=${label} /></a></div>`;

/** @param {Queue} queue */
function queueRow({ name, count: candidates, seats, proposal }) {
  const prefix = decode(name);
  const title = html`<${Key} bytes=${prefix.slice(0, -1)} />`;
  if (candidates === 0) return { cells: [title, 'unknown', 'unknown', 'too many to sort'] };
  const [first, ...others] = seats.map(({ key }) => decode(key));
  const holder = keyLine(first, proposal ? decode(proposal) : first.slice(prefix.length));
  const waiting = others.length === 0 ? 'none' : html`<details>
    <summary>${number(candidates - 1)} waiting</summary>
    ${others.map((key) => html`<div><a href=${keyLink(key)}><${Key} bytes=${key.slice(prefix.length)} /></a></div>`)}
    ${andMore(candidates - seats.length)}
  </details>`;
  return { cells: [title, holder, number(seats[0].since), waiting] };
}

/** @param {{title: string, holder: string, queues: Queue[]}} props */
const Queues = ({ title, holder, queues }) => queues.length > 0 && html`<section class="queues" aria-label=${title}>
  <h2>${title}</h2>
  <${Table} columns=${['Name', holder, 'Create revision', 'Queue']} rows=${queues.map(queueRow)} />
</section>`;

/** @param {Lease} lease */
function leaseRow({ id, left, granted, keys, count: attached }) {
  const timeLeft = left === null
    ? 'unknown'
    : html`<${Meter} total=${granted} parts=${[left]} />${duration(left)}`;
  const names = attached ? [keys.map((key) => keyLine(decode(key))), andMore(attached - keys.length)] : 'none';
  const ttl = html`${duration(granted)}${granted >= 60 && html`<small>${number(granted)} s</small>`}`;
  return { cells: [html`<code>${id}</code>`, timeLeft, ttl, names] };
}

/** @param {Place & {leases: Lease[], total: number, ordered: boolean}} props */
function LeaseList({ leases, total, ordered, search, skip }) {
  /** @param {number} first */
  const page = (first) => link('leases', '', { search, skip: Math.max(0, first) });
  const byId = search ? 'by ID' : 'by ID: the leader has not reported their order';
  return html`<section class="leases" aria-labelledby="leases">
    <h2 id="leases">
      ${count(total, 'lease')} ${total > 1 && html`<small>${ordered ? 'by time left' : byId}</small>`}
    </h2>
    ${leases.length > 0
      ? html`<${Table} columns=${['ID', 'Time left', 'Granted TTL', 'Keys']} rows=${leases.map(leaseRow)} />`
      : html`<p class="empty">${search ? 'No lease matches.' : 'No leases.'}</p>`}
    ${(skip > 0 || total > LEASES_SHOWN) && html`<div class="pager">
      <span class="muted">Page ${number(Math.ceil(skip / LEASES_SHOWN) + 1)}</span>
      ${skip > 0 && html`<a href=${page(skip - LEASES_SHOWN)}>Previous page</a>`}
      ${total > skip + LEASES_SHOWN && html`<a data-key="n" href=${page(skip + LEASES_SHOWN)}>Next page</a>`}
    </div>`}
  </section>`;
}

/**
 * The holder of a lock stores no value, the leader of an election its proposal.
 * @param {{queues: Queue[], totalQueues: number, partial: boolean}} props
 */
const LocksAndElections = ({ queues, totalQueues, partial }) => html`
  ${partial && html`<p class="warning">
    Too many leases and keys to search all: locks, elections and matches may be missing. A whole ID is always found.
  </p>`}
  <${Queues} title="Locks" holder="Holder's lease" queues=${queues.filter(({ proposal }) => !proposal)} />
  <${Queues} title="Elections" holder="Leader" queues=${queues.filter(({ proposal }) => proposal)} />
  ${totalQueues > queues.length && html`<p class="muted">
    ${queues.length} of ${number(totalQueues)} locks and elections are shown. Search by name for the others.
  </p>`}`;

/** @param {{route: {query: Record<string, string>}}} props */
export function Leases({ route: { query } }) {
  const search = query.search ?? '';
  const skip = Number(query.skip) || 0;
  const answer = useAnswer('leases', { skip, search: encode(binaryOf(search)) }, { everyMillis: REFRESH_MILLIS });
  const submit = withFields(({ text }) => go(link('leases', '', { search: text.trim() })));
  return html`<form class="search" role="search" onSubmit=${submit}>
      <input name="text" type="search" aria-label="Lease ID or key" placeholder="Lease ID, or part of a key"
        data-key="/" autocomplete="off" spellcheck=${false} key=${search} defaultValue=${search} />
      <button>Search</button>
    </form>
    <${Answer} of=${answer} denied=${ROOT_ONLY}>${() => html`
      <${LocksAndElections} ...${answer.data} />
      <${LeaseList} ...${answer.data} search=${search} skip=${skip} />`}
    <//>`;
}
