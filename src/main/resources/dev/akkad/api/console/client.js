// The playground's client. It writes numbered keys, and after each checks that no acknowledged one is missing.
import { html, useRef, useState } from './preact.js';
import { post } from './api.js';
import { pause } from './load.js';
import { count, number, visible } from './text.js';

/** As many as one read of the playground returns. */
const WRITES_MAX = 1000;
const PAUSE_MILLIS = 400;
const WRITES_DRAWN = 72;

/** @typedef {'sent' | 'unanswered' | 'acknowledged' | 'confirmed' | 'lost'} Fate */

/** @param {string} member the one that it calls, which may change while it runs */
export function useClient(member) {
  const [, redraw] = useState({});
  const { current: client } = useRef({
    member, prefix: '', trouble: '', isWanted: false, isRunning: false, writes: /** @type {Fate[]} */ ([]),
  });
  client.member = member;

  async function writeAndCheck() {
    const { prefix, writes } = client;
    const i = writes.push('sent') - 1;
    try {
      await post('put', { member: client.member, key: prefix + i, value: String(i) });
      writes[i] = 'acknowledged';
      const found = new Set((await post('keys', { member: client.member, prefix })).keys.map(atob));
      writes.forEach((fate, n) => {
        if (fate === 'acknowledged' || fate === 'confirmed') writes[n] = found.has(prefix + n) ? 'confirmed' : 'lost';
      });
      client.trouble = '';
    } catch (error) {
      if (writes[i] === 'sent') writes[i] = 'unanswered';
      client.trouble = /** @type {Error} */ (error).message;
    }
  }

  async function toggle() {
    client.isWanted = !client.isWanted;
    redraw({});
    if (client.isRunning) return;
    Object.assign(client, { prefix: `playground/${Date.now()}/`, writes: [], isRunning: true });
    while (client.isWanted && client.writes.length < WRITES_MAX) {
      await writeAndCheck();
      await pause(PAUSE_MILLIS);
    }
    Object.assign(client, { isWanted: false, isRunning: false });
  }

  return { ...client, toggle };
}

/** @param {{client: ReturnType<typeof useClient>}} props */
export function Client({ client: { member, prefix, trouble, isWanted, writes, toggle } }) {
  /** @param {Fate[]} fates */
  const counted = (...fates) => writes.filter((fate) => fates.includes(fate)).length;
  const lost = counted('lost');
  return html`<section class="client" aria-labelledby="client">
    <div class="heading">
      <h2 id="client">A client <small>at ${visible(member)}</small></h2>
      <button onClick=${toggle}>${isWanted ? 'Stop the client' : 'Start the client'}</button>
    </div>
    ${writes.length === 0
      ? html`<p class="muted">It writes one key after another, and after each it reads all of them back.</p>`
      : html`<p>
          ${count(counted('acknowledged', 'confirmed', 'lost'), 'write')} acknowledged,${' '}
          ${number(counted('confirmed'))} read back, <strong class=${lost ? 'failing' : 'good'}>${lost} lost</strong>
          ${counted('unanswered') > 0 && `; ${number(counted('unanswered'))} got no answer`}
        </p>
        <div class="writes" aria-hidden="true">
          ${writes.slice(-WRITES_DRAWN).map((fate) => html`<span data-fate=${fate} title=${fate}></span>`)}
        </div>
        <small class=${trouble && 'warning'}>${visible(trouble) || `Its keys begin with ${prefix}`}</small>`}
  </section>`;
}
