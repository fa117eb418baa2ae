// One key: its value, what changed in it, and its history.
import { html, useEffect, useMemo, useState } from './preact.js';
import { ask, download } from './api.js';
import { Diff } from './diff.js';
import { formatsOf, formatted } from './formats.js';
import { encryptionOf, objectOf } from './kubernetes.js';
import { useAnswer, useData } from './load.js';
import { Answer, Segments } from './parts.js';
import { link } from './route.js';
import { clock, decode, encode, hexOf, number, shown, size, utf8, visible } from './text.js';

/**
 * @typedef {import('./formats.js').Content} Content
 * @typedef {{revision: number, version: number}} Change a deletion has version 0
 * @typedef {Content & Change & {created: number, lease: string, size: number, readAt: number}} Version
 * @typedef {{changes: Change[], more: boolean, compacted: number}} Changes
 * @typedef {{value?: Version, previous?: Version, deletedAt?: number, revisions: number[]}} LastValues
 * @typedef {{at: number, revision: number}} Sample
 * @typedef {{path: string, query: Record<string, string>, samples: Sample[]}} Place
 */

const LABELS_SHOWN = 20;

/**
 * A key's last value up to a revision, also if it was deleted since, and the value before that.
 * @param {string} name
 * @param {string} rev
 * @param {AbortSignal} signal
 * @param {LastValues} [before] its values are not loaded again
 * @returns {Promise<LastValues>}
 */
async function lastValues(name, rev, signal, before) {
  const key = encode(name);
  /** @type {Changes} */
  const { changes, compacted } = await ask('history', { key, rev }, signal);
  // A version can be read until the next change, unless that is compacted or in the same transaction.
  const revisions = changes.flatMap(({ revision, version }, i) => {
    const at = Math.max(revision, compacted);
    return version > 0 && (i === 0 || at < changes[i - 1].revision) ? [at] : [];
  }).slice(0, 2);
  const deletedAt = changes[0]?.version === 0 ? changes[0].revision : undefined;
  if (before && String(before.revisions) === String(revisions)) return { ...before, deletedAt };
  const [value, previous] = await Promise.all(revisions.map(async (at) => {
    const answer = await ask('value', { key, rev: at }, signal);
    const binary = decode(answer.value);
    return { ...answer, binary, isCut: binary.length < answer.size, readAt: at };
  }));
  return { value, previous, deletedAt, revisions };
}

/** @param {string} name @param {Version} value */
async function save(name, { revision, readAt }) {
  const href = URL.createObjectURL(await download('download', { key: encode(name), rev: readAt }));
  Object.assign(document.createElement('a'), { href, download: `value-${revision}` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** Leaves out the empty ones. @param {{facts: Record<string, unknown>}} props */
const Facts = ({ facts }) => html`<dl class="properties">
  ${Object.entries(facts).map(([name, fact]) => fact && html`<div><dt>${name}</dt><dd>${fact}</dd></div>`)}
</dl>`;

/** Any client can store JSON that only resembles an object. @param {unknown} field */
const textOf = (field) => (typeof field === 'string' ? visible(field) : '');

/** @param {{value: Content}} props */
function KubernetesSummary({ value }) {
  const object = useMemo(() => objectOf(value.binary, value.isCut), [value]);
  const encryption = encryptionOf(value.binary);
  if (encryption) {
    return html`<div class="object">
      <span class="badge warning">Encrypted</span> Only kube-apiserver can decrypt this value.
      <${Facts} facts=${{ Provider: encryption.provider, Name: encryption.name }} />
    </div>`;
  }
  if (!object) return null;
  const { apiVersion, kind, metadata } = object;
  const owner = metadata.ownerReferences?.[0];
  const labels = Object.entries(metadata.labels ?? {});
  return html`<div class="object">
    <span class="badge accent">${textOf(kind)}</span> <strong>${textOf(metadata.name)}</strong>
    <${Facts} facts=${{
      'API version': textOf(apiVersion),
      Namespace: textOf(metadata.namespace),
      Owner: owner && `${textOf(owner.kind)} ${textOf(owner.name)}`,
      Created: textOf(metadata.creationTimestamp),
      Deletion: textOf(metadata.deletionTimestamp),
    }} />
    ${labels.slice(0, LABELS_SHOWN).map(([key, text]) => html`<code class="tag">${textOf(key)}=${textOf(text)}</code>`)}
    ${labels.length > LABELS_SHOWN && html`<small>and ${number(labels.length - LABELS_SHOWN)} more</small>`}
  </div>`;
}

/** Kubernetes' record of who set which field, in an outline or in JSON: its line, and those indented below it. */
const MANAGED_FIELDS = /^( +)"?managedFields"?:.*\n(?:\1[ -].*\n)*(?:\1\],?\n)?/m;

/**
 * Those change with every write, and would come before what somebody changed.
 * @param {{before: string, after: string}} props
 */
function Changes({ before, after }) {
  const [oldRest, newRest] = [before, after].map((text) => text.replace(MANAGED_FIELDS, ''));
  const [oldFields, newFields] = [before, after].map((text) => text.match(MANAGED_FIELDS)?.[0] ?? '');
  if (oldFields === newFields || oldRest === newRest) return html`<${Diff} before=${before} after=${after} />`;
  return html`<${Diff} before=${oldRest} after=${newRest} />
    <details><summary>managedFields changed too</summary><${Diff} before=${oldFields} after=${newFields} /></details>`;
}

/** @param {{previous: Version, value: Version, format: string}} props */
function Comparison({ previous, value, format }) {
  // A format may not fit the previous value, or may hide the change, as JSON does with white space.
  const found = useMemo(() => {
    for (const each of [format, 'Text', 'Hex']) {
      const [before, after] = [formatted(previous, each), formatted(value, each)];
      if (before !== null && after !== null && before !== after) return { before, after };
    }
    return null;
  }, [previous, value, format]);
  const cut = [previous, value].find(({ isCut }) => isCut);
  return html`<h3>Changes since revision ${number(previous.revision)}</h3>
    ${cut && html`<p class="warning">Only the first ${size(cut.binary.length)} are compared.</p>`}
    ${found ? html`<${Changes} ...${found} />` : html`<p class="muted">${cut ? 'Those' : 'The'} bytes are the same.</p>`}`;
}

/** @param {{name: string, value: Version, previous?: Version}} props */
function Details({ name, value, previous }) {
  const formats = useMemo(() => formatsOf(value), [value]);
  const [chosen, setFormat] = useState('');
  const format = formats.includes(chosen) ? chosen : formats[0];
  const [failure, setFailure] = useState('');
  const text = useMemo(() => formatted(value, format), [value, format]);
  /** @param {Error} error */
  const report = ({ message }) => setFailure(message);
  const copy = () => navigator.clipboard.writeText(utf8(value.binary) ?? hexOf(value.binary)).catch(report);
  return html`<${Facts} facts=${{
      'Mod revision': number(value.revision),
      'Create revision': number(value.created),
      Version: number(value.version),
      'Value size': size(value.size),
      Lease: value.lease ? html`<a href=${link('leases', '', { search: value.lease })}>${value.lease}</a>` : 'none',
    }} />
    <${KubernetesSummary} value=${value} />
    <div class="heading">
      <${Segments} label="Format" choices=${formats.map((each) => [each, each])} chosen=${format}
        onChoose=${setFormat} />
      ${navigator.clipboard && !value.isCut && html`<button data-key="c" onClick=${copy}>Copy</button>`}
      <button onClick=${() => save(name, value).catch(report)}>Download</button>
    </div>
    ${failure && html`<p class="failing" role="alert">${failure}</p>`}
    <pre id="value" tabindex="0">${text}</pre>
    ${value.isCut && html`<p class="warning">Only the first ${size(value.binary.length)} are shown.</p>`}
    ${previous && html`<${Comparison} previous=${previous} value=${value} format=${format} />`}`;
}

/** @param {{name: string} & LastValues} props */
function LastValue({ name, value, previous, deletedAt }) {
  if (!value && !deletedAt) return html`<p class="empty">There is no such key at this revision.</p>`;
  return html`${deletedAt && html`<p class="deletion failing">
      Deleted at revision ${number(deletedAt)}. ${value ? 'This was its last value.' : 'Its last value is not kept.'}
    </p>`}
    ${value && html`<${Details} name=${name} value=${value} previous=${previous} />`}`;
}

/**
 * The store keeps no times; this member's samples tell them for the last 15 minutes.
 * @param {number} revision
 * @param {Sample[]} samples
 */
function timeOf(revision, samples) {
  const sample = revision > samples[0]?.revision && samples.find((each) => each.revision >= revision);
  return sample ? `, about ${clock(sample.at)}` : '';
}

/** @param {Changes & Place & {current?: number}} props */
function History({ changes, more, compacted, path, query, samples, current }) {
  // The oldest version that a compaction has kept is read at the compaction's revision.
  const rows = changes.map(({ revision, version }) => html`<li key=${revision}>
    <a data-row href=${link('keys', path, { ...query, of: Math.max(revision, compacted) })}
      aria-current=${revision === current ? 'true' : undefined}>
      <span>Revision ${number(revision)}</span>
      <span class="muted">${version ? `version ${number(version)}` : 'deleted'}${timeOf(revision, samples)}</span>
    </a>
  </li>`);
  const older = more && link('keys', path, { ...query, upTo: changes[changes.length - 1].revision - 1 });
  return html`<ul class="rows history" aria-label="History">${rows}</ul>
    ${older && html`<p><a href=${older}>Older changes</a></p>`}
    ${!older && compacted > 0 && html`<small>Compacted up to revision ${number(compacted)}.</small>`}`;
}

/** @param {Place & {name: string, back: string, newest: number}} props */
export function Value({ name, back, path, query, samples, newest }) {
  const rev = query.of || query.rev;
  const last = useData([name, rev], async (set, signal, before) => set(await lastValues(name, rev, signal, before)),
    { follows: !rev && newest });
  const history = useAnswer('history', { key: encode(name), rev: query.upTo || query.rev }, { follows: newest });
  useEffect(() => document.getElementById('key')?.scrollIntoView({ block: 'nearest' }), [name]);
  return html`<section aria-label="Value">
    <a class="back" href=${back}>‹ Back to the list</a>
    <h2 id="key" tabindex="0"><span class="key">${shown(name)}</span></h2>
    ${!history.error && history.data?.changes.length > 0 && html`<${History} ...${history.data} path=${path} query=${query}
      samples=${samples} current=${last.data?.deletedAt ?? last.data?.value?.revision} />`}
    ${history.error && !last.error && html`<${Answer} of=${history} />`}
    <${Answer} of=${last}>${() => html`<${LastValue} name=${name} ...${last.data} />`}<//>
  </section>`;
}
