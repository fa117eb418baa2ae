// The cluster's health: a line in the header, and a card for each thing that is wrong.
/** @import { Disconnection, Finding, Line, ScreenProps, Startup } from './model.js' */
import { html, useRef, useState } from './preact.js';
import { Icon } from './icons.js';
import { pageOf } from './members.js';
import { count, dateTime, number, span, visible } from './text.js';
import { LargestFolders } from './usage.js';

const SPACE_KINDS = ['no-space', 'near-quota'];

/** @param {{now: Line}} props */
export function Status({ now: { verdict, findings } }) {
  const { severity, title, headline, because } = verdict;
  return html`<p class="status">
    <span class="badge ${severity}" aria-live="polite"><${Icon} name=${severity} />${title}</span>
    <span class="muted">
      ${severity === 'good' && visible([headline, ...because].join(' '))}
      ${findings.length > 1 && `and ${count(findings.length - 1, 'more finding')}`}
    </span>
  </p>`;
}

/** @param {{line: string}} props */
function Command({ line }) {
  const code = useRef(/** @type {HTMLElement | null} */ (null));
  const [copied, setCopied] = useState('');
  // navigator.clipboard does not exist on a plain HTTP page beyond loopback.
  const copy = () => {
    if (code.current) getSelection()?.selectAllChildren(code.current);
    if (document.execCommand('copy')) setCopied(line);
  };
  return html`<div class="command">
    <code ref=${code}>${visible(line)}</code>
    <button onClick=${copy} onBlur=${() => setCopied('')}>${copied === line ? 'Copied' : 'Copy'}</button>
  </div>`;
}

/** @param {{now: Line}} props */
function OtherPages({ now }) {
  const others = now.members.filter((member) => member.name !== now.self && pageOf(member));
  return others.length > 0 && html`<dt>Ask the others</dt>
    <dd class="links">${others.map((member) => html`<a href=${pageOf(member)}>${visible(member.name)}</a>`)}</dd>`;
}

/** @param {{finding: Finding, live: ScreenProps['live'], startsOpen: boolean}} props */
function Card({ finding, live: { now, restriction }, startsOpen }) {
  const { kind, severity, title, headline, since, because, advice } = finding;
  const [choice, setChoice] = useState(/** @type {boolean | null} */ (null));
  const isOpen = choice ?? startsOpen;
  return html`<section class="verdict ${severity}" aria-label=${title}>
    <div class="summary">
      <h2><${Icon} name=${severity} />${title}</h2>
      <p>${visible(headline)}</p>
      <small>for ${span(now.at - since)}</small>
      <button class="expand" aria-label="Details of ${title}" aria-expanded=${isOpen}
        onClick=${() => setChoice(!isOpen)}><${Icon} name="expand" /></button>
    </div>
    ${isOpen && html`<dl>
      <dt>Since</dt><dd>${dateTime(since)}</dd>
      ${because.length > 0 && html`<dt>Why</dt><dd>${because.map((text) => html`<p>${visible(text)}</p>`)}</dd>`}
      ${SPACE_KINDS.includes(kind) && !restriction && html`<${LargestFolders} />`}
      ${advice.length > 0 && html`<dt>What to do</dt>
        <dd>${advice.map(({ text, commands }) => html`<p>${visible(text)}</p>
          ${commands.map((line) => html`<${Command} line=${line} />`)}`)}</dd>`}
      <${OtherPages} now=${now} />
    </dl>`}
  </section>`;
}

/** @param {{live: ScreenProps['live'], isExpanded: boolean}} props */
export const Findings = ({ live, isExpanded }) => live.now.findings
  .filter(({ severity }) => severity !== 'good')
  .map((finding, i) =>
    html`<${Card} key=${finding.kind} finding=${finding} live=${live} startsOpen=${isExpanded && i === 0} />`);

/** @param {{now?: Line, broken: Disconnection}} props */
export function Disconnected({ now, broken: { status, text, wait = 0 } }) {
  const title = status === 403 ? 'No access' : `No connection to ${visible(now?.self ?? 'this member')}`;
  return html`<section class="verdict warning" role="alert">
    <div class="summary">
      <h2><${Icon} name="warning" />${title}</h2>
      <p>${text || 'It has stopped, or this browser cannot reach it.'}</p>
      ${wait > 0 && html`<small>retrying in ${wait} s</small>`}
    </div>
    ${now && html`<dl><dt>Last update</dt><dd>${dateTime(now.at)}</dd><${OtherPages} now=${now} /></dl>`}
  </section>`;
}

/** @param {{startup: Startup}} props */
export function Starting({ startup: { title, text, applied, target, advice } }) {
  return html`<section class="verdict ${title === 'Waiting' ? 'failing' : 'accent'}" aria-label=${title}>
    <div class="summary"><h2>${title}</h2><p aria-live="polite">${visible(text)}</p></div>
    <dl>
      ${applied < target && html`<dt>Applied</dt><dd>
        <progress aria-label="Applied" value=${applied} max=${target} /> entry ${number(applied)} of ${number(target)}
      </dd>`}
      <dt>Meanwhile</dt><dd>It answers no client and shows no data until it has caught up.</dd>
      ${advice && html`<dt>What to do</dt><dd>${advice}</dd>`}
    </dl>
  </section>`;
}
