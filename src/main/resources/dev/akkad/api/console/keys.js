// The screen Keys: one folder, beside the value of the selected key.
import { html, useLayoutEffect, useRef, useState } from './preact.js';
import { lines } from './api.js';
import { Follow } from './follow.js';
import { withFields } from './form.js';
import { refresh, useAnswer, useData } from './load.js';
import { Answer, AsOf, Key, folderOf } from './parts.js';
import { go, link, spell, unspell } from './route.js';
import { binaryOf, count, decode, encode, number, shown, size } from './text.js';
import { Value } from './value.js';

/**
 * @typedef {Record<string, string>} Query
 * @typedef {{prefix: string, query: Query}} Place
 * @typedef {{keys: number, deleted: number, more: boolean, bytes: number, moreBytes: boolean}} Counts
 * @typedef {Counts & {name: string, cut: boolean, folder: boolean}} Entry
 * @typedef {{key: string, end: string, prefix: boolean}} KeyRange
 */

const DENIED = 'Your roles do not let you read these keys.';

/** Keeps the settings that hold for all folders. @type {(prefix: string, query: Query, more?: Query) => string} */
const folderLink = (prefix, { rev, deleted }, more) => link('keys', spell(prefix), { rev, deleted, ...more });

/** @param {Place} props */
function Crumbs({ prefix, query }) {
  const parts = prefix.match(/[^/]*\/|[^/]+/gs) ?? [];
  return html`<h2>
    <a href=${folderLink('', query)}>All keys</a>
    ${parts.map((part, i) => html`<span class="muted"> › </span>
      <a href=${folderLink(parts.slice(0, i + 1).join(''), query)}><${Key} bytes=${part} /></a>`)}
  </h2>`;
}

/** @param {Place} props */
function Find({ prefix, query }) {
  const folder = folderOf(prefix);
  const typed = shown(prefix.slice(folder.length));
  /** People paste whole keys too. @param {string} start */
  const inFolder = (start) => (start.startsWith(folder) ? start : folder + start);
  const find = withFields(({ start, rev }) => go(start === typed
    ? folderLink(prefix, query, { rev, key: query.key })
    : folderLink(inFolder(binaryOf(start)), query, { rev })));
  const form = useRef(/** @type {HTMLFormElement | null} */ (null));
  useLayoutEffect(() => form.current?.reset(), [prefix, query.rev]);
  const label = folder ? 'Prefix in this folder' : 'Prefix';
  return html`<form class="search" ref=${form} onSubmit=${find}>
    <input name="start" aria-label=${label} placeholder=${label} data-key="/" autocomplete="off" spellcheck=${false}
      defaultValue=${typed} />
    <input name="rev" aria-label="Revision" placeholder="Revision" size="7" inputmode="numeric" pattern="[0-9]*"
      defaultValue=${query.rev ?? ''} />
    <button>Find</button>
  </form>`;
}

/** @param {{range: KeyRange, query: Query}} props */
function RangeLink({ range: { key, end, prefix: isPrefix }, query }) {
  const [from, to] = [decode(key), decode(end)];
  const name = html`<${Key} bytes=${from} />`;
  if (isPrefix) return html`<a class="tag" href=${folderLink(from, query)}>${name}…</a>`;
  if (!to) return html`<a class="tag" href=${folderLink(folderOf(from), query, { key: spell(from) })}>${name}</a>`;
  return html`<a class="tag" href=${folderLink(folderOf(from), query, { from: spell(from) })}>
    ${name} ${to === '\0' ? 'and after' : html`to before <${Key} bytes=${to} />`}
  </a>`;
}

/** @param {{ranges: KeyRange[], total: number, query: Query}} props */
const Readable = ({ ranges, total, query }) => html`<div class="readable">
  <p class="muted">Your roles let you read</p>
  ${ranges.map((range) => html`<${RangeLink} range=${range} query=${query} />`)}
  ${total > ranges.length && html`<small>and ${number(total - ranges.length)} more</small>`}
</div>`;

/** @param {Entry} entry */
function sizeOf({ bytes, moreBytes }) {
  if (bytes === 0) return moreBytes ? 'not read' : '';
  return size(bytes) + (moreBytes ? '+' : '');
}

/** @param {Place & {entry: Entry}} props */
function Row({ entry, prefix, query }) {
  const name = decode(entry.name);
  const key = spell(name);
  const plus = entry.more ? '+' : '';
  const deleted = entry.folder ? `${number(entry.deleted)}${plus} deleted` : 'deleted';
  const cells = html`<span class=${entry.folder ? 'folder' : 'leaf'}>
      <${Key} bytes=${name.slice(folderOf(prefix).length) || name} />
      ${entry.deleted > 0 && html` <span class="badge failing">${deleted}</span>`}
      ${entry.cut && html` <small>too long to open here</small>`}
    </span>
    <span class="muted">${entry.folder && (plus ? `${number(entry.keys)}+ keys` : count(entry.keys, 'key'))}</span>
    <span class="muted size" title="Size of keys and values">${sizeOf(entry)}</span>`;
  if (entry.cut) return html`<li><div>${cells}</div></li>`;
  if (entry.folder) return html`<li><a data-row href=${folderLink(name, query)}>${cells}</a></li>`;
  return html`<li><a data-row href=${folderLink(prefix, query, { from: query.from, key })}
    aria-current=${key === query.key ? 'true' : undefined}>${cells}</a></li>`;
}

/** @param {Place & {rows: Entry[], next: string | null, revision: number}} props */
function Rows({ rows, next, revision, prefix, query }) {
  return html`<ul class="rows long entries" aria-label="Keys and folders">
      ${rows.map((entry) => html`<${Row} key=${entry.name} entry=${entry} prefix=${prefix} query=${query} />`)}
    </ul>
    ${rows.length === 0 && html`<p class="empty">No keys.</p>`}
    <div class="pager">
      <span class="muted">${count(rows.length, 'row')} at revision ${number(revision)}</span>
      ${query.from && html`<a href=${folderLink(prefix, query)}>First page</a>`}
      ${next && html`<a data-key="n" href=${folderLink(prefix, query, { from: spell(decode(next)) })}>Next page</a>`}
    </div>`;
}

/**
 * Counting is too costly to follow every write, so its result says when it is out of date.
 * @param {{of: import('./load.js').Result, newest: number}} props
 */
const Outdated = ({ of: { data, error, at, isLate }, newest }) => !error && !isLate && data?.revision < newest
  && html`<${AsOf} at=${at}>The store is at revision ${number(newest)} now.<//>`;

/** @param {Place & {newest: number}} props */
function TotalSize({ prefix, query: { rev }, newest }) {
  const sum = useData([prefix, rev], async (set, signal) => {
    for await (const line of lines('size', { prefix: encode(prefix), rev }, signal)) set(line);
  });
  return html`<${Answer} of=${sum} denied=${DENIED}>${() =>
    html`<p>${size(sum.data.bytes)} in ${count(sum.data.keys, 'key')}${sum.data.done ? '.' : ' so far…'}</p>`}<//>
    <${Outdated} of=${sum} newest=${newest} />`;
}

/** @param {Place & {newest: number}} props the newest revision, or 0 while an older one is chosen */
function Folder({ prefix, query, newest }) {
  const [isSummed, setSummed] = useState(false);
  const [isWatched, setWatched] = useState(false);
  const [follows, onChange] = useState(0);
  const { rev, deleted, from } = query;
  const page = useAnswer('folders', { prefix: encode(prefix), from: encode(unspell(from)), rev, deleted }, { follows });
  const toggleDeleted = () => go(link('keys', spell(prefix), { ...query, deleted: deleted ? '' : '1' }));
  /** It stays in this folder, so that the watch goes on. @param {string} key */
  const linkOf = (key) => link('keys', spell(prefix), { deleted, from, key: spell(key) });
  const age = html`<${Outdated} of=${page} newest=${newest} />`;
  return html`<div class="controls">
      <button data-key="r" onClick=${refresh}>Refresh</button>
      <button aria-pressed=${Boolean(deleted)} onClick=${toggleDeleted}>Show deleted</button>
      <button data-key="b" aria-pressed=${isSummed} onClick=${() => setSummed(!isSummed)}>Total size</button>
      <button data-key="w" aria-pressed=${isWatched} onClick=${() => setWatched(!isWatched)}>Watch</button>
    </div>
    ${isSummed && html`<${TotalSize} prefix=${prefix} query=${query} newest=${newest} />`}
    ${page.data?.readable && html`<${Readable} ...${page.data.readable} query=${query} />`}
    <${Answer} of=${page} denied=${DENIED}>
      ${() => html`<${Rows} ...${page.data} prefix=${prefix} query=${query} />`}
    <//>
    ${isWatched
      ? html`<${Follow} prefix=${prefix} linkOf=${linkOf} onChange=${() => onChange((turn) => turn + 1)}>${age}<//>`
      : age}`;
}

/** @param {{live: {samples: import('./value.js').Sample[]}, route: {path: string, query: Query}}} props */
export function Keys({ live, route: { path, query } }) {
  const newest = query.rev ? 0 : live.samples.at(-1)?.revision;
  const prefix = unspell(path);
  const up = query.key
    ? folderLink(prefix, query, { from: query.from })
    : folderLink(folderOf(prefix.slice(0, -1)), query);
  return html`<div class="browser ${query.key ? 'with-value' : ''}">
    <section aria-label="Keys" data-escape=${up}>
      <${Crumbs} prefix=${prefix} query=${query} />
      <${Find} prefix=${prefix} query=${query} />
      <${Folder} key=${prefix} prefix=${prefix} query=${query} newest=${newest} />
      <small>From this member's local copy, which may be behind.</small>
    </section>
    ${query.key && html`<${Value} key=${query.key} name=${unspell(query.key)} back=${up} path=${path}
      query=${query} samples=${live.samples} newest=${newest} />`}
  </div>`;
}
