// The changes below a prefix, as they happen.
/** @import { View } from './preact.js' */
import { html } from './preact.js';
import { lines } from './api.js';
import { useData } from './load.js';
import { Answer, Key } from './parts.js';
import { decode, encode, number, size } from './text.js';

/**
 * @typedef {{key: string, cut: boolean, revision: number, deleted: boolean, size: number}} Change
 * @typedef {(key: string) => string} LinkOf
 */

const KEPT = 100;
const GAP = 'The watch was interrupted here, and may have missed changes.';

/** @param {Change | string} change or a remark in place of changes @param {LinkOf} linkOf */
function row(change, linkOf) {
  if (typeof change === 'string') return html`<li><div><small>${change}</small></div></li>`;
  const key = decode(change.key);
  const cells = html`<span><${Key} bytes=${key} />${change.cut && html` <small>too long to open here</small>`}</span>
    <span class="muted">${change.deleted ? 'deleted' : size(change.size)} at ${number(change.revision)}</span>`;
  return html`<li>${change.cut ? html`<div>${cells}</div>` : html`<a href=${linkOf(key)}>${cells}</a>`}</li>`;
}

/**
 * @param {{prefix: string, linkOf: LinkOf, onChange: () => void, children: View}} props the children are shown while
 *   there is no watch
 */
export function Follow({ prefix, linkOf, onChange, children }) {
  const watched = useData([prefix], async (set, signal, /** @type {(Change | string)[] | undefined} */ before) => {
    let changes = before && before[0] !== GAP ? [GAP, ...before] : before ?? [];
    let isFirst = true;
    for await (const { events, more } of lines('follow', { prefix: encode(prefix) }, signal)) {
      changes = [...(more ? [`and ${number(more)} more`] : []), ...events.reverse(), ...changes].slice(0, KEPT);
      set(changes);
      // The first line says that no later change is missed, but earlier ones may have been.
      if (isFirst || more || events.length > 0) onChange();
      isFirst = false;
    }
    throw new Error('The member has ended the watch.');
  });
  return html`${watched.error && children}<h3>Events, newest first</h3>
    <${Answer} of=${watched} denied="To watch a folder, you need to be able to read all of it.">
      ${(/** @type {(Change | string)[]} */ changes) => changes.length === 0
        ? html`<p class="muted">None yet.</p>`
        : html`<ul class="rows long" aria-label="Events">${changes.map((change) => row(change, linkOf))}</ul>`}
    <//>`;
}
