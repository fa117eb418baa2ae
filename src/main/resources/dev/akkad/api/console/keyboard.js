import { html } from './preact.js';
import { go, link } from './route.js';

const HELP = [
  ['g n, g k, g u, g c, g w, g l, g r, g a, g x', 'go to Now, Keys, Usage, Clients, Watches, Leases, Raft, Actors, Lab'],
  ['j, k, Enter', 'next row, previous row, open it'],
  ['Escape', 'leave a field, close a key, go up a folder'],
  ['/, n, r', 'find keys, next page, refresh'],
  ['b, w, c', 'total size, watch the folder, copy the value'],
  ['Space, [, ]', 'pause or resume, previous event, next event'],
  ['+, -', 'zoom the timeline of a trace'],
  ['t, ?', 'dark or light, this list'],
];
const SCREENS = {
  n: 'now', k: 'keys', u: 'usage', c: 'clients', w: 'watches', l: 'leases', r: 'raft', a: 'actors', x: 'lab',
};

export const Help = () => html`<section aria-labelledby="help">
  <h2 id="help">Keyboard</h2>
  <dl>${HELP.map(([keys, effect]) => html`<dt><kbd>${keys}</kbd></dt><dd>${effect}</dd>`)}</dl>
</section>`;

function step(by) {
  const rows = [...document.querySelectorAll('[data-row]')].filter((row) => row.checkVisibility());
  rows[Math.max(0, Math.min(rows.length - 1, rows.indexOf(document.activeElement) + by))]?.focus();
}

let isAfterG = false;

/** A control names its key in data-key. @returns {boolean} whether the key meant something */
function press(key, target) {
  const screen = isAfterG && SCREENS[key];
  isAfterG = key === 'g';
  const control = [...document.querySelectorAll('[data-key]')].find((each) => each.dataset.key === key);
  const up = key === 'Escape' && document.querySelector('[data-escape]');
  if (screen) go(link(screen));
  else if (key === 'j' || key === 'k') step(key === 'j' ? 1 : -1);
  else if (up) go(up.dataset.escape);
  else if (!control || (key === ' ' && target.matches('button, pre'))) return false;
  else if (control.matches('input')) control.focus();
  else control.click();
  return true;
}

export function onKey(event) {
  const { key, target } = event;
  const isShortcut = event.metaKey || (event.ctrlKey !== event.altKey); // both are AltGr, which some keyboards need for [
  if (target.matches('input:not([type="range"]), select')) {
    if (key === 'Escape') target.blur();
  } else if (!isShortcut && press(key, target)) {
    event.preventDefault();
  }
}
