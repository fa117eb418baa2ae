// A film's first failure: what happened, the votes or the logs that this speaks of, and how to repeat the run.
/** @import { About, Failure as Found, Film } from './film.js' */
import { html } from './preact.js';
import { membersAt } from './film.js';
import { Icon } from './icons.js';
import { Logs } from './logs.js';
import { count, number, visible } from './text.js';
import { Votes } from './votes.js';

/** @typedef {{film: Film, format: (time: number) => string, onMove: (time: number) => void}} Props */

/** Only akkad's own checks give a kind, and begin with a sentence. A test's message is kept as it is. @param {Found} found */
function Text({ text, kind }) {
  if (!kind) return html`<pre>${visible(text, '\n')}</pre>`;
  const [sentence, ...details] = text.split('\n');
  return html`<p class="sentence">${visible(sentence)}</p>
    ${details.length > 0 && html`<pre>${visible(details.join('\n'), '\n')}</pre>`}`;
}

/** @param {About} about */
const Run = ({ scenario, purpose = '', mutant, bug = '', test, again }) => again && html`<dl>
  ${scenario && html`<dt>Scenario</dt><dd><strong>${visible(scenario)}</strong>: ${visible(purpose)}</dd>`}
  ${mutant && html`<dt>Deliberate bug</dt><dd><strong>${visible(mutant)}</strong>: ${visible(bug)}</dd>`}
  ${!test && html`<dt>Names</dt>
    <dd>m1 is a member, and m1.2 its second process. c0 is a client, w0 a watcher, and l0 holds leases.</dd>`}
  <dt>To repeat it</dt>
  <dd>
    <div class="command">
      <code>${visible(again).split(' ').map((word, i) => html`${i > 0 && ' '}<span>${word}</span>`)}</code>
    </div>
    ${test && html`<small>Give the method <code>${visible(test)}</code> this annotation, and run the test.</small>`}
  </dd>
</dl>`;

/** @param {Omit<Props, 'film'> & {of: {at: number, who?: string, text: string, tone?: string}[]}} props */
const Moments = ({ of, format, onMove }) => html`<ul class="rows steps">
  ${of.map(({ at, who, text, tone }) => html`<li><button onClick=${() => onMove(at)}>
    <time class="muted">${format(at)}</time>
    <span class=${tone}>${who && html`<strong>${visible(who)}</strong> `}${visible(text.split('\n')[0])}</span>
  </button></li>`)}
</ul>`;

/** @param {Props} props */
export function Failure({ film, format, onMove }) {
  const [first, ...later] = film.failures;
  const { at, meaning = '', term, entry } = first;
  return html`<section class="verdict failure failing" aria-labelledby="failure">
    <div class="summary">
      <h2 id="failure"><${Icon} name="failing" />Failed at ${format(at)}</h2>
      <p>${visible(meaning)}</p>
      <button onClick=${() => onMove(at)}>Go to the failure</button>
    </div>
    <div class="explanation">
      <div>
        <${Text} ...${first} />
        <${Run} ...${film.about} />
        ${film.clues.length > 0 && html`<details class="clues" open>
          <summary>What came before</summary>
          <${Moments} of=${film.clues} format=${format} onMove=${onMove} />
        </details>`}
        ${later.length > 0 && html`<details class="later">
          <summary>${count(later.length, 'later failure')}</summary>
          <${Moments} of=${later.map((each) => ({ ...each, who: '' }))} format=${format} onMove=${onMove} />
        </details>`}
      </div>
      ${term !== undefined && html`<${Votes} film=${film} time=${at} term=${term} />`}
      ${entry !== undefined && html`<div>
        <h3>Who has entry ${number(entry)}</h3>
        <${Logs} members=${membersAt(film, at)} entry=${entry} />
      </div>`}
    </div>
  </section>`;
}
