import { html, useState } from './preact.js';
import { download, useAnswer } from './api.js';
import { Answer, Key } from './parts.js';
import { link } from './route.js';
import { clock, decode, encode, hexOf, number, shown, size, utf8, visible } from './text.js';

const DEPTH_MAX = 12;
const KUBERNETES_MAGIC = 'k8s\0';
const CHANGED_LINES_SHOWN = 20;

/** Indents JSON without parsing its numbers, which would round the large ones. */
function json(binary) {
  const text = utf8(binary) ?? '';
  JSON.parse(text);
  let depth = 0;
  const line = () => `\n${'  '.repeat(Math.min(depth, 40))}`;
  return visible(text.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === '{' || token === '[') return depth++, token + line();
    if (token === '}' || token === ']') return depth--, line() + token;
    return token === ',' ? token + line() : token === ':' ? ': ' : token.trim();
  }), '\n');
}

/** The fields of a protobuf message by number; throws if the bytes are none. */
function fields(binary, depth) {
  let at = 0;
  const take = (length) => {
    if (at + length > binary.length) throw new Error('cut short');
    return binary.slice(at, (at += length));
  };
  const varint = () => {
    for (let value = 0n, shift = 0n; shift < 70n; shift += 7n) {
      const byte = take(1).charCodeAt(0);
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw new Error('too long');
  };
  const readers = {
    0: varint, 1: () => hexOf(take(8)), 2: () => nested(take(Number(varint())), depth), 5: () => hexOf(take(4)),
  };
  let text = '';
  while (at < binary.length) {
    const tag = varint();
    if (tag < 8n) throw new Error('no field 0');
    text += `${'  '.repeat(depth)}${tag >> 3n}: ${readers[tag & 7n]()}\n`;
  }
  return text;
}

function nested(binary, depth) {
  const isText = utf8(binary) !== null && !/[\0-\x1f]/.test(binary);
  const message = isText || depth >= DEPTH_MAX ? null : attempt(() => fields(binary, depth + 1));
  return message === null ? `"${shown(binary)}"` : `{\n${message}${'  '.repeat(depth)}}`;
}

function attempt(work) {
  try {
    return work();
  } catch {
    return null;
  }
}

const FORMS = {
  text: (binary) => shown(binary, '\n\t'),
  JSON: json,
  hex: (binary) => (binary.match(/.{1,16}/gs) ?? []).map(hexOf).join('\n'),
  protobuf: (binary) => fields(binary.startsWith(KUBERNETES_MAGIC) ? binary.slice(KUBERNETES_MAGIC.length) : binary, 0),
};

function likelyForm(binary) {
  if (binary.startsWith(KUBERNETES_MAGIC)) return 'protobuf';
  return /^\s*[{[]/.test(binary) && attempt(() => json(binary)) ? 'JSON' : 'text';
}

async function save(name, revision) {
  const href = URL.createObjectURL(await download('download', { key: encode(name), rev: revision }));
  Object.assign(document.createElement('a'), { href, download: `value-${revision}` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** The lines that only one of two versions has. */
function Difference({ name, value, text, form }) {
  const { data } = useAnswer('value', { key: encode(name), rev: value.revision - 1 });
  const before = data && attempt(() => FORMS[form](decode(data.value)));
  if (typeof before !== 'string') return null;
  const only = (mine, theirs) => {
    const others = new Set(theirs.split('\n'));
    return mine.split('\n').filter((line) => !others.has(line));
  };
  const [gone, come] = [only(before, text), only(text, before)];
  const list = (texts, sign, tone) =>
    texts.slice(0, CHANGED_LINES_SHOWN).map((line) => html`<div class=${tone}>${sign} ${line.slice(0, 300)}</div>`);
  return html`<h3>Changed since revision ${number(data.revision)}: +${come.length} −${gone.length} lines</h3>
    <pre tabindex="0">${list(gone, '−', 'failing')}${list(come, '+', 'good')}</pre>`;
}

function Content({ name, value }) {
  const binary = decode(value.value);
  const [form, setForm] = useState(() => likelyForm(binary));
  const text = attempt(() => FORMS[form](binary));
  return html`<p class="muted">
      revision ${number(value.revision)}, version ${number(value.version)}, ${size(value.size)},
      ${value.lease ? ` lease ${value.lease}` : ' no lease'}
    </p>
    <div class="controls">
      ${Object.keys(FORMS).map((each) =>
        html`<button aria-pressed=${each === form} onClick=${() => setForm(each)}>${each}</button>`)}
      <button data-key="c" onClick=${() => navigator.clipboard?.writeText(utf8(binary) ?? hexOf(binary))}>Copy</button>
      <button onClick=${() => save(name, value.revision)}>Download</button>
    </div>
    <pre id="value" tabindex="0">${text ?? `This is not ${form}.`}</pre>
    ${binary.length < value.size && html`<p class="warning">Only the first ${size(binary.length)} are shown.</p>`}
    ${value.version > 1 && text !== null && html`<${Difference} name=${name} value=${value} text=${text} form=${form} />`}`;
}

/** The store keeps no times; this member's samples tell them for the last 15 minutes. */
function timeOf(revision, samples) {
  const sample = revision > samples[0]?.revision && samples.find((each) => each.revision >= revision);
  return sample ? `, about ${clock(sample.at)}` : '';
}

function History({ history: { changes, more, compacted }, path, query, samples }) {
  const address = (of, upTo = query.upTo) => link('keys', path, { ...query, of, upTo });
  const row = ({ revision, version }) => html`<span>revision ${number(revision)}</span>
    <span class="muted">${version ? `version ${number(version)}` : 'deleted'}${timeOf(revision, samples)}</span>`;
  // The oldest version that a compaction has kept is read at the compaction's revision.
  return html`<ul class="rows long" aria-label="History">
      ${changes.map((change) => html`<li key=${change.revision}>${change.version
        ? html`<a data-row href=${address(Math.max(change.revision, compacted))}
            aria-current=${String(change.revision) === query.of ? 'true' : undefined}>${row(change)}</a>`
        : html`<div>${row(change)}</div>`}</li>`)}
    </ul>
    <p class="muted">${more
      ? html`<a href=${address(query.of, changes.at(-1).revision - 1)}>Older changes</a>`
      : compacted > 0 ? `What came before revision ${number(compacted)} is compacted.` : 'That is its whole history.'}</p>`;
}

export function Value({ name, path, query, samples }) {
  const value = useAnswer('value', { key: encode(name), rev: query.of || query.rev });
  const history = useAnswer('history', { key: encode(name), rev: query.upTo || query.rev });
  return html`<section aria-label="Value">
    <h2><${Key} bytes=${name} /></h2>
    <${Answer} of=${value}>${(data) => html`<${Content} key=${data.revision} name=${name} value=${data} />`}<//>
    <h3>History</h3>
    <${Answer} of=${history}>
      ${(data) => html`<${History} history=${data} path=${path} query=${query} samples=${samples} />`}
    <//>
  </section>`;
}
