// A member's actors as a tree, and what their supervisors have done.
/** @import { ActorEvent, Actors as Snapshot, Mailbox, ScreenProps } from './model.js' */
/** @import { View } from './preact.js' */
import { html, useRef, useState } from './preact.js';
import { post } from './api.js';
import { useAnswer } from './load.js';
import { Answer } from './parts.js';
import { count, number, span, sum, visible } from './text.js';

/**
 * @typedef {object} Kind
 * @property {string} path
 * @property {string} title
 * @property {string} job
 * @property {string} [name] in its supervisor's events, unless that is the end of its path
 * @property {string} [victim] its name in the lab
 * @property {string} [restartsWith] the name of its parent, if it restarts with that
 * @typedef {(fault: string, request: object) => Promise<void>} Inject
 */

/** @type {Kind} */
const GUARDIAN = { path: '/user', title: 'MemberGuardian', job: 'Starts and supervises all the others.' };

/** Each is a child of the guardian, and that child's own. @type {Kind[][]} */
const BRANCHES = [
  [
    { path: '/user/raft', title: 'RaftMember', job: 'Orders writes, and campaigns.', victim: 'raft-member' },
    {
      path: '/user/raft/journal', title: 'RaftJournal', job: 'Persists the log to LevelDB.',
      victim: 'raft-journal', restartsWith: 'raft',
    },
  ],
  [
    { path: '/user/keyspace', title: 'KeyspaceActor', job: 'Applies entries to the keys.', victim: 'keyspace' },
    { path: '/user/keyspace/store-writer', title: 'StoreWriter', job: 'Writes them to disk.', restartsWith: 'keyspace' },
  ],
  [{ path: '/user/leases', title: 'LeaseManager', job: 'Renews and expires leases.', victim: 'lease-manager' }],
  [
    { path: '/user/watches', title: 'WatchSessions', job: 'Starts a session for each stream.' },
    {
      path: '/user/watches/*', title: 'WatchSession', job: 'Serves one watch stream.',
      name: 'watch-session', victim: 'watch-sessions',
    },
  ],
];

/** Only a member with a witness has it. @type {Kind} */
const PAIR = { path: '/user/pair', title: 'PairKeeper', job: 'Checks the witness, and takes over.' };

const DRAWN = [GUARDIAN, PAIR, ...BRANCHES.flat()].map(({ path }) => path);
const ANONYMOUS = new Map([['/user/*', 'export'], ['/user/raft/*', 'snapshot-sender']]);
const RATE_MILLIS = 2000;
/** A restart takes milliseconds, so its actor stays marked for this long. */
const MARKED_MILLIS = 8000;
const PAUSE_MILLIS = 10_000;
export const EVENT_TONES = { FAULT: 'warning', FAILED: 'failing', RESTARTED: 'accent', RECOVERED: 'good' };

/** Readers of one kind differ only by a number. @param {string} path */
const nameOf = (path) => ANONYMOUS.get(path) ?? path.replace(/.*\/(akkad-)?/, '').replace(/-\d+$/, '');

/** Messages a second, by mailbox. @param {Snapshot} actors */
function useRates(actors) {
  const past = useRef([actors]);
  past.current = [...past.current.filter(({ at }) => at < actors.at && at >= actors.at - RATE_MILLIS), actors];
  const [oldest] = past.current;
  /** @param {Mailbox} mailbox */
  return ({ path, received }) => {
    const before = oldest.mailboxes.find((each) => each.path === path)?.received ?? 0;
    return (1000 * Math.max(0, received - before)) / (actors.at - oldest.at || Infinity);
  };
}

/** @param {{actors: Snapshot, inject?: Inject}} props */
export function ActorTree({ actors, inject }) {
  const rateOf = useRates(actors);
  /** @param {Mailbox[]} boxes @param {(string | undefined)[]} names */
  const figures = (boxes, ...names) => ({
    living: sum(boxes.map((box) => box.actors)),
    waiting: sum(boxes.map((box) => box.waiting + box.held)),
    rate: Math.round(sum(boxes.filter(({ held }) => !held).map(rateOf))),
    restarts: sum(Object.entries(actors.restarts).map(([name, times]) => (names.includes(nameOf(name)) ? times : 0))),
  });
  /** @param {Kind} kind */
  const card = ({ path, title, job, name = nameOf(path), victim, restartsWith }) => {
    const boxes = actors.mailboxes.filter((box) => box.path === path);
    const { living, waiting: queued, rate, restarts } = figures(boxes, name, restartsWith);
    const blocked = actors.paused[victim ?? ''];
    const waiting = queued + (blocked ?? 0);
    const last = actors.events.findLast(({ actor, at }) => actor === name && at > actors.at - MARKED_MILLIS);
    return html`<div class="actor" key=${path + restarts} role="group" aria-label=${title} data-state=${last?.kind}
        data-living=${living}>
      <p>
        <strong>${title}${path.endsWith('*') && ` × ${number(living)}`}</strong>
        ${blocked !== undefined && html`<span class="badge warning">paused</span>`}
        ${last && html`<span class="badge ${EVENT_TONES[last.kind]}">${last.kind.toLowerCase()}</span>`}
      </p>
      <small>${job}</small>
      <div class="figures">
        <small><b>${number(rate)}</b>messages/s</small>
        <small><b class=${waiting ? 'warning' : ''}>${number(waiting)}</b>in mailbox</small>
        <small><b class=${restarts ? 'failing' : ''}>${number(restarts)}</b>restarts</small>
      </div>
      ${inject && victim && living > 0 && html`<div class="controls">
        <button aria-label="Kill ${title}" onClick=${() => inject('kill', { actor: victim })}>Kill</button>
        <button aria-label="Pause ${title} for 10 s"
          onClick=${() => inject('pause', { actor: victim, millis: PAUSE_MILLIS })}>Pause</button>
      </div>`}
    </div>`;
  };
  /** @param {string} title @param {string} root */
  const others = (title, root) => {
    const boxes = actors.mailboxes.filter(({ path }) => path.startsWith(root) && !DRAWN.includes(path));
    return boxes.length > 0 && html`<h3>${title}</h3><ul class="helpers">
      ${[...new Set(boxes.map(({ path }) => nameOf(path)))].map((name) => {
        const { living, waiting, rate, restarts } = figures(boxes.filter(({ path }) => nameOf(path) === name), name);
        return html`<li>
          ${living > 1 && `${living} × `}${name} <small>${number(rate)}/s</small>
          ${waiting > 0 && html` <small class="warning">${number(waiting)} in mailbox</small>`}
          ${restarts > 0 && html` <small class="failing">${count(restarts, 'restart')}</small>`}
        </li>`;
      })}
    </ul>`;
  };
  const branches = actors.mailboxes.some(({ path }) => path === PAIR.path) ? [...BRANCHES, [PAIR]] : BRANCHES;
  return html`<div class="tree">
      ${card(GUARDIAN)}
      <ul>${branches.map((branch) => html`<li>${branch.map(card)}</li>`)}</ul>
    </div>
    ${others('Further actors under the guardian', '/user/')}
    ${others('In the actor system of the Akka Cluster', '/system/')}`;
}

/** @param {{actors: Snapshot, children: View}} props the children say what to do while no actor has failed */
export function Supervision({ actors: { at: now, events }, children }) {
  /** @param {ActorEvent} event */
  const row = ({ number: key, at, kind, text }) => html`<li key=${key}><div>
    <span class=${EVENT_TONES[kind]}>${visible(text)}</span><time class="muted">${span(now - at)} ago</time>
  </div></li>`;
  return html`<section aria-labelledby="supervision">
    <h2 id="supervision">Failures and restarts <small>newest first</small></h2>
    <ul class="rows feed" tabindex="0">
      ${events.every(({ kind }) => kind === 'FAULT') && html`<li><div class="muted">No actor has failed. ${children}</div></li>`}
      ${events.toReversed().map(row)}
    </ul>
  </section>`;
}

/** @param {ScreenProps} props */
export function Actors({ live: { now, lab } }) {
  const [refusal, setRefusal] = useState('');
  /** @type {Inject} */
  const inject = (fault, request) =>
    post(`lab/${fault}`, request).then(() => setRefusal(''), ({ message }) => setRefusal(message));
  const consoles = now.members.filter(({ name, report }) => name === now.self || /^https?:/.test(report?.page ?? ''));
  const answer = useAnswer('actors', {}, { everyMillis: 500 });
  return html`<${Answer} of=${answer}>${(/** @type {{actors: Snapshot}} */ { actors }) => html`
    <${Supervision} actors=${actors}>${lab ? 'Kill one below.' : 'With --lab, you can kill one here.'}<//>
    <section aria-labelledby="tree">
      <div class="heading">
        <h2 id="tree">The actors of ${visible(now.self)}</h2>
        <span class="failing" role="alert">${refusal}</span>
        <nav class="segments" aria-label="Member">
          ${consoles.map(({ name, report }) => html`<a href="${name === now.self ? '' : `${report?.page}/`}#/actors"
            aria-current=${name === now.self ? 'page' : undefined}>${visible(name)}</a>`)}
        </nav>
      </div>
      <${ActorTree} actors=${actors} inject=${lab ? inject : undefined} />
    </section>`}
  <//>`;
}
