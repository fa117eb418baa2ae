// The screen Usage: who takes the room, by tenant, by folder and by the owner of leases.
import { html } from './preact.js';
import { useAnswer } from './load.js';
import { Answer, AsOf, Key, Meter, Table } from './parts.js';
import { count, decode, number, size, visible } from './text.js';

/**
 * @typedef {{used: number, limit: number | null}} Share
 * @typedef {Record<'bytes' | 'keys' | 'leases', Share> & {name: string, prefix: string, history: number}} Shares
 * @typedef {Shares & {warnings: string[]}} Tenant
 * @typedef {{folders: {name: string, keys: number, live: number, history: number}[], outdated?: number}} Largest
 * @typedef {{total: number, owners: {name: string, leases: number}[]}} Owners
 */

const REFRESH = { everyMillis: 2000 };
const FOLDERS_IN_A_FINDING = 3;
const READERS_ONLY = 'To see them, you need to be able to read all keys.';
const ROOT_ONLY = 'Only root may see this, because it names every client.';

/** @param {string} name */
const folderName = (name) => (name ? html`<${Key} bytes=${decode(name)} />` : 'very long keys');

/** @param {Share} share @param {(value: number) => string} format */
const shareCell = ({ used, limit }, format) => (limit === null
  ? format(used)
  : html`${format(used)} of ${format(limit)}<${Meter} total=${Math.max(limit, used)} parts=${[used]} />`);

/** @param {Tenant} tenant */
const tenantRow = ({ name, prefix, bytes, history, keys, leases, warnings }) => ({
  cells: [
    html`${name}${warnings.map((text) => html`<small class="warning">${text}</small>`)}`,
    html`<${Key} bytes=${decode(prefix)} />`,
    shareCell(bytes, size),
    size(history),
    shareCell(keys, number),
    shareCell(leases, number),
  ],
});

function Tenants() {
  const figures = ['Bytes', 'History', 'Keys', 'Leases'];
  /** @param {{tenants: Tenant[]}} data */
  const view = ({ tenants }) => (tenants.length === 0
    ? html`<p class="empty">No tenants that you may see. <code>akkadctl tenant add</code> gives a prefix limits.</p>`
    : html`<${Table} columns=${['Tenant', 'Prefix', ...figures]} numeric=${figures} rows=${tenants.map(tenantRow)} />`);
  return html`<section class="wide" aria-labelledby="tenants">
    <h2 id="tenants">Tenants</h2>
    <${Answer} of=${useAnswer('tenants', {}, REFRESH)}>${view}<//>
  </section>`;
}

/**
 * The member repeats its last count for a while if counting is slow.
 * @param {{children: (folders: Largest['folders']) => import('./preact.js').View}} props
 */
function WithLargest({ children }) {
  /** @param {Largest} largest */
  const view = ({ folders, outdated }) =>
    html`${children(folders)}<${AsOf} at=${outdated}>The keys have changed since.<//>`;
  return html`<${Answer} of=${useAnswer('largest', {}, REFRESH)} denied=${READERS_ONLY}>${view}<//>`;
}

/** For a finding about space. */
export function LargestFolders() {
  /** @param {Largest['folders']} folders */
  const view = (folders) => folders.slice(0, FOLDERS_IN_A_FINDING).map(({ name, live, history }) =>
    html`<p>${folderName(name)} ${size(live + history)}${history > 0 && `, of which ${size(history)} is history`}</p>`);
  return html`<dt>Largest folders</dt><dd><${WithLargest}>${view}<//></dd>`;
}

function Folders() {
  const figures = ['Keys', 'Live data', 'History'];
  /** @param {Largest['folders']} folders */
  const view = (folders) => (folders.length === 0
    ? html`<p class="empty">No keys.</p>`
    : html`<${Table} columns=${['Folder', ...figures]} numeric=${figures} rows=${folders.map(
      ({ name, keys, live, history }) => ({ cells: [folderName(name), number(keys), size(live), size(history)] }))} />`);
  return html`<section class="wide" aria-labelledby="folders">
    <h2 id="folders">Largest folders <small>two levels deep</small></h2>
    <${WithLargest}>${view}<//>
  </section>`;
}

function LeaseOwners() {
  /** @param {Owners} data */
  const view = ({ total, owners }) => (total === 0
    ? html`<p class="empty">No leases.</p>`
    : html`<${Table} columns=${['Client', 'Leases']} numeric=${['Leases']}
        rows=${owners.map(({ name, leases }) => ({ cells: [name ? visible(name) : 'no owner', number(leases)] }))} />
      <p class="muted">${count(total, 'lease')} in all.</p>`);
  return html`<section class="wide" aria-labelledby="owners">
    <h2 id="owners">Owners of leases</h2>
    <${Answer} of=${useAnswer('owners', {}, REFRESH)} denied=${ROOT_ONLY}>${view}<//>
  </section>`;
}

export const Usage = () => html`<${Tenants} /><${Folders} /><${LeaseOwners} />`;
