// Served only by a member that was started with --lab.
import { html, useState } from './preact.js';
import { post } from './api.js';
import { useAnswer } from './load.js';
import { Now } from './now.js';
import { Answer } from './parts.js';
import { span, visible } from './text.js';

const HOLD_MILLIS = [300, 5000, 60_000];
const HEAL = ['heal', {}];

/** Each fault in force, with the request that ends it. */
function inForce({ links, disks, paused, points, clockAheadMillis }) {
  return [
    ...links.map(({ peer, direction, lossPercent, delayMillis }) => [
      `Messages ${direction === 'out' ? 'to' : 'from'} ${peer}: ${lossPercent} % lost`
        + (delayMillis ? `, ${delayMillis} ms late` : ''),
      ['link', { peer, direction, lossPercent: 0, delayMillis: 0 }],
    ]),
    ...Object.entries(disks).map(([file, { failNext, slowMillis }]) => [
      `Each write of the ${file} is delayed by ${slowMillis} ms${failNext ? `; the next ${failNext} fail` : ''}`,
      ['disk', { file, failNext: 0, slowMillis: 0 }],
    ]),
    ...Object.entries(paused).map(([actor, left]) => [`${actor} is paused for ${span(left)} more`, ['pause', { actor, millis: 1 }]]),
    ...Object.entries(points).map(([point, terms]) => [`Failpoint ${point}: ${terms}`, HEAL]),
    ...(clockAheadMillis ? [[`The clock is ${clockAheadMillis} ms ahead`, HEAL]] : []),
  ];
}

/** A choice, and the buttons that act on it. @param {Record<string, (choice: string) => [string, object]>} actions */
function Fault({ label, choices, actions, act }) {
  const [chosen, choose] = useState();
  const choice = chosen ?? choices[0][0];
  return html`<div class="controls">
    <label><span>${label}</span><select value=${choice} onChange=${(event) => choose(event.target.value)}>
      ${choices.map(([value, text = value]) => html`<option value=${value}>${visible(text)}</option>`)}
    </select></label>
    ${Object.entries(actions).map(([name, request]) => html`<button onClick=${() => act(request(choice))}>${name}</button>`)}
  </div>`;
}

function Faults({ now, act }) {
  const peers = now.members.filter(({ name }) => name !== now.self).map(({ name }) => [name]);
  const hold = (file) => (millis) => ['disk', { file, slowMillis: Number(millis) }];
  return html`<p>To kill or pause an actor, go to <a href="#/actors">Actors</a>.</p>
    ${peers.length > 0 && html`<${Fault} act=${act} label="Link to" choices=${[['all', 'all others'], ...peers]} actions=${{
      Cut: (peer) => ['link', { peer, direction: 'both', lossPercent: 100 }],
    }} />`}
    <${Fault} act=${act} label="Each write" choices=${HOLD_MILLIS.map((millis) => [millis, `by ${millis / 1000} s`])}
      actions=${{ 'Delay the journal': hold('journal'), 'Delay the store': hold('store') }} />`;
}

function InForce({ faults, act }) {
  return faults.length === 0 ? html`<p class="empty">None.</p>` : html`
    <ul class="rows">${faults.map(([text, end]) => html`<li key=${text}><div>
      <span>${visible(text)}</span>
      <button aria-label="End: ${text}" onClick=${() => act(end)}>${end === HEAL ? 'Heal all' : 'End'}</button>
    </div></li>`)}</ul>
    <button onClick=${() => act(HEAL)}>Heal everything</button>`;
}

export function Lab({ live, route }) {
  const [told, tell] = useState('');
  const state = useAnswer('lab', {}, { everyMillis: 500 });
  const act = async ([fault, body]) => {
    const text = await post(`lab/${fault}`, body).then(({ done }) => done, ({ message }) => message);
    tell(text);
  };
  return html`<${Answer} of=${state} denied="Only root may use the lab.">${(faults) => html`<div class="halves lab">
      <section aria-labelledby="make">
        <h2 id="make">Inject a fault into ${visible(live.now.self)}</h2>
        <${Faults} now=${live.now} act=${act} />
        <p class="muted" role="status">${visible(told) || 'The other members have pages and labs of their own.'}</p>
      </section>
      <section aria-labelledby="force">
        <h2 id="force">Active faults</h2>
        <${InForce} faults=${inForce(faults)} act=${act} />
      </section>
    </div>`}<//>
    <${Now} live=${live} route=${route} />`;
}
