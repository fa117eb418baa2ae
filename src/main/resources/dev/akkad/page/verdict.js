import { html } from './preact.js';
import { useAnswer } from './api.js';
import { Key } from './parts.js';
import { clock, decode, number, size, span, visible } from './text.js';

const SHAPES = { good: '✓', warning: '▲', failing: '✕' };
const sentences = (texts) => texts.map((text) => html`<p>${visible(text)}</p>`);

/** The other members' pages. A member chooses that text, so only a web address becomes a link. */
function OtherPages({ now }) {
  const others = now.members.filter(({ name, page }) => name !== now.self && /^https?:\/\//.test(page));
  return others.length > 0 && html`<dt>Ask the others</dt>
    <dd>${others.map(({ name, page }) => html`<a href=${page}>${visible(name)}</a> `)}</dd>`;
}

function Largest() {
  const { data } = useAnswer('largest', {});
  return data && html`<dt>Largest</dt>
    <dd>${data.folders.map(({ name, bytes }) =>
      html`<p>${name ? html`<${Key} bytes=${decode(name)} />` : 'all the rest'} ${size(bytes)}</p>`)}</dd>`;
}

function Broken({ live: { now, broken } }) {
  return html`<section class="verdict warning" role="alert">
    <h2>
      <span aria-hidden="true">? </span>
      ${broken.status === 403 ? 'No access' : `No news from ${visible(now?.self ?? 'this member')}`}
    </h2>
    <p class="headline">${broken.text || 'It has stopped, or this browser cannot reach it.'}</p>
    <p>
      ${now && `What you see below is of ${clock(now.at)}. `}${broken.wait > 0 && `Trying again in ${broken.wait} s.`}
    </p>
    ${now && html`<dl><${OtherPages} now=${now} /></dl>`}
  </section>`;
}

export function Starting({ startup: { text, applied, target, advice } }) {
  return html`<section class="verdict warning" aria-label="Verdict">
    <h2><span aria-hidden="true">… </span>Starting</h2>
    <p class="headline" aria-live="polite">${visible(text)}</p>
    ${applied < target && html`<p>
      <progress aria-label="Applied" value=${applied} max=${target} /> entry ${number(applied)} of ${number(target)}
    </p>`}
    <p>It answers no client and shows no data until it has caught up. ${advice}</p>
  </section>`;
}

/** @param {{isWhole: boolean}} props whether to show reasons and advice too */
export function Verdict({ live, isWhole }) {
  if (live.broken) return html`<${Broken} live=${live} />`;
  const { at, verdict } = live.now;
  const isGood = verdict.severity === 'good';
  return html`<section class="verdict ${verdict.severity}" aria-label="Verdict">
    <h2>
      <span aria-hidden="true">${SHAPES[verdict.severity]} </span>
      <span aria-live="polite">${verdict.title}</span>
      ${!isGood && ` for ${span(at - verdict.since)}, since ${clock(verdict.since)}`}
    </h2>
    <p class="headline">${visible(verdict.headline)} ${isGood && visible(verdict.because.join(' '))}</p>
    ${isWhole && !isGood && html`<dl>
      <dt>Why</dt><dd>${sentences(verdict.because)}</dd>
      ${['no-space', 'near-quota'].includes(verdict.kind) && !live.restriction && html`<${Largest} />`}
      <dt>What to do</dt><dd>${verdict.advice.map(({ text, commands }) => html`<p>${visible(text)}</p>
        ${commands.map((line) => html`<pre><code>${visible(line)}</code></pre>`)}`)}</dd>
      <${OtherPages} now=${live.now} />
    </dl>`}
  </section>`;
}
