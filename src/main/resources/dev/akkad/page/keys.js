import { html, useState } from './preact.js';
import { lines, useAnswer, useWork } from './api.js';
import { Answer, Key, folderOf, keyLink } from './parts.js';
import { go, link, spell, unspell } from './route.js';
import { binaryOf, count, decode, encode, number, size } from './text.js';
import { Value } from './value.js';

const FOLLOWED_KEPT = 100;
const DENIED = 'You may not read all of these keys. Enter a prefix that you may read.';

function Crumbs({ prefix, rev }) {
  const parts = prefix.match(/[^/]*\/|[^/]+/gs) ?? [];
  return html`<h2>
    <a href=${link('keys', '', { rev })}>All keys</a>
    ${parts.map((part, i) => html` › <a href=${link('keys', spell(parts.slice(0, i + 1).join('')), { rev })}>
      <${Key} bytes=${part} /></a>`)}
  </h2>`;
}

function Find({ rev }) {
  const find = (event) => {
    event.preventDefault();
    const { prefix, revision } = event.target.elements;
    go(link('keys', spell(binaryOf(prefix.value)), { rev: revision.value }));
  };
  return html`<form class="controls" onSubmit=${find}>
    <label>Begins with <input name="prefix" data-key="/" size="12" autocomplete="off" spellcheck=${false} /></label>
    <label>at revision <input name="revision" size="5" inputmode="numeric" pattern="[0-9]*" placeholder="now"
      key=${rev} defaultValue=${rev} /></label>
    <button>Find</button>
  </form>`;
}

function Row({ row, prefix, query }) {
  const name = decode(row.name);
  const label = html`<${Key} bytes=${name.slice(folderOf(prefix).length) || name} />`;
  if (row.cut) return html`<li><div>${label}<span class="muted">too long to open here</span></div></li>`;
  if (row.keys === 0 && !row.more) {
    const key = spell(name);
    return html`<li><a data-row href=${link('keys', spell(prefix), { ...query, key, of: '', upTo: '' })}
      aria-current=${key === query.key ? 'true' : undefined}>${label}</a></li>`;
  }
  return html`<li><a data-row href=${link('keys', spell(name), { rev: query.rev })}>
    ${label}<span class="muted">${row.more ? `${number(row.keys)}+ keys` : count(row.keys, 'key')}</span>
  </a></li>`;
}

function Rows({ page, prefix, query }) {
  const next = page.next && link('keys', spell(prefix), { rev: query.rev, from: spell(decode(page.next)) });
  return html`<ul class="rows long" aria-label="Keys and folders">
      ${page.rows.map((row) => html`<${Row} key=${row.name} row=${row} prefix=${prefix} query=${query} />`)}
    </ul>
    <p class="muted">
      ${count(page.rows.length, 'row')} at revision ${number(page.revision)}${query.from && ', after earlier ones'};
      ${next ? html` more follow: <a data-key="n" href=${next}>next page</a>` : ' no more follow.'}
    </p>`;
}

function Bytes({ prefix, rev }) {
  const sum = useWork([prefix, rev], async (set, signal) => {
    for await (const line of lines('size', { prefix: encode(prefix), rev }, signal)) set(line);
  });
  return html`<${Answer} of=${sum} denied=${DENIED}>${({ keys, bytes, done }) =>
    html`<p>${size(bytes)} in ${count(keys, 'key')}${done ? '.' : ' so far…'}</p>`}<//>`;
}

function Follow({ prefix }) {
  const followed = useWork([prefix], async (set, signal) => {
    let rows = [];
    for await (const { events, more } of lines('follow', { prefix: encode(prefix) }, signal)) {
      rows = [...(more ? [{ more }] : []), ...events.reverse(), ...rows].slice(0, FOLLOWED_KEPT);
      set(rows);
    }
    throw new Error('ended');
  });
  const row = ({ more, key, revision, deleted, size: bytes }) => more
    ? html`<li><div class="muted">and ${number(more)} more</div></li>`
    : html`<li><a href=${keyLink(decode(key))}><${Key} bytes=${decode(key)} />
        <span class="muted">${deleted ? 'deleted' : size(bytes)} at ${number(revision)}</span></a></li>`;
  return html`<h3>Changes, newest first</h3>
    <${Answer} of=${followed} denied=${DENIED}>${(rows) => rows.length === 0
      ? html`<p class="muted">None yet.</p>`
      : html`<ul class="rows long">${rows.map(row)}</ul>`}<//>`;
}

function Folder({ prefix, query }) {
  const [isSummed, setSummed] = useState(false);
  const [isFollowed, setFollowed] = useState(false);
  const [turn, setTurn] = useState(0);
  const page = useAnswer('folders', { prefix: encode(prefix), from: encode(unspell(query.from)), rev: query.rev, turn });
  return html`<${Answer} of=${page} denied=${DENIED}>
      ${(data) => html`<${Rows} page=${data} prefix=${prefix} query=${query} />`}
    <//>
    <div class="controls">
      <button data-key="r" onClick=${() => setTurn(turn + 1)}>Refresh</button>
      <button data-key="b" aria-pressed=${isSummed} onClick=${() => setSummed(!isSummed)}>Count bytes</button>
      <button data-key="w" aria-pressed=${isFollowed} onClick=${() => setFollowed(!isFollowed)}>Follow changes</button>
    </div>
    ${isSummed && html`<${Bytes} prefix=${prefix} rev=${query.rev} />`}
    ${isFollowed && html`<${Follow} prefix=${prefix} />`}`;
}

export function Keys({ live, route: { path, query } }) {
  const prefix = unspell(path);
  const up = query.key ? link('keys', path, { ...query, key: '', of: '', upTo: '' })
    : link('keys', spell(folderOf(prefix.slice(0, -1))), { rev: query.rev });
  return html`<div class="halves">
    <section aria-label="Keys" data-escape=${up}>
      <${Crumbs} prefix=${prefix} rev=${query.rev} />
      <${Find} rev=${query.rev} />
      <${Folder} key=${prefix} prefix=${prefix} query=${query} />
    </section>
    ${query.key
      ? html`<${Value} key=${query.key} name=${unspell(query.key)} path=${path} query=${query} samples=${live.samples} />`
      : html`<section><p class="muted">Choose a key to see its value and history. This member answers from its own
          copy, which may be behind.</p></section>`}
  </div>`;
}
