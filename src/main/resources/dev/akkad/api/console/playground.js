// The playground of `akkad local --lab`: the real cluster, drawn live, with a button for each way to break it.
/** @import { SceneMember } from './model.js' */
/** @import { Stage } from './scene.js' */
import { html, render, useState } from './preact.js';
import { ActorTree, Supervision } from './actors.js';
import { ask, hasLogin, post } from './api.js';
import { Client, useClient } from './client.js';
import { membersAt } from './film.js';
import { withFields } from './form.js';
import { Icon } from './icons.js';
import { useData } from './load.js';
import { Account, Login } from './login.js';
import { Logs } from './logs.js';
import { AsOf, Segments } from './parts.js';
import { useFrames } from './player.js';
import { Legend, Ring } from './ring.js';
import { link, useRoute } from './route.js';
import { advance, isCutOff, isDelayed, note, verdictOf } from './scene.js';
import { clock, visible } from './text.js';
import { ThemeButton } from './theme.js';

/**
 * @typedef {object} Props
 * @property {Stage} stage
 * @property {SceneMember} member the chosen one
 * @property {(name: string) => void} onChoose
 * @property {ReturnType<typeof useClient>} client
 */

const POLL_MILLIS = 100;
/** The ring is drawn this late, so that a message is known before it leaves. */
const LAG_MILLIS = 200;

/** @param {number} logins counts up to start anew */
const useStage = (logins) => useData(
  [logins],
  async (set, signal, before) => set(advance(before, await ask('scene', {}, signal))),
  { everyMillis: POLL_MILLIS },
);

/** A refusal becomes an event. @param {Stage} stage @param {string} member @param {string} action */
function act(stage, member, action, request = {}) {
  post(action, { member, ...request }).catch(({ message }) => note(stage, member, `${action}: ${message}`, 'failing'));
}

/** @param {{stage: Stage}} props */
function SlowNetwork({ stage }) {
  const isSlow = stage.scene.members.some(isDelayed);
  return html`<button aria-pressed=${isSlow} onClick=${() => act(stage, '', 'slow', { isOn: !isSlow })}>Slow the network</button>`;
}

/** @param {Props} props */
function Controls({ stage, member }) {
  const { name, pid, exitCode, silent } = member;
  const isRunning = member.scene || silent;
  const write = withFields(({ key, value }) => {
    const put = `put ${key} = ${value}`;
    note(stage, name, `is asked to ${put}`, '');
    post('put', { member: name, key, value }).then(
      ({ revision }) => note(stage, name, `acknowledged ${put} at revision ${revision}`, 'good'),
      ({ message }) => note(stage, name, `did not acknowledge ${put}: ${message}`, 'failing'),
    );
  });
  /** @param {string} title @param {string} action @param {unknown} isPossible */
  const button = (title, action, isPossible) =>
    html`<button disabled=${!isPossible} onClick=${() => act(stage, name, action)}>${title}</button>`;
  return html`<div class="remote" role="group" aria-label="Controls of ${visible(name)}">
    <div class="controls">
      <strong>${visible(name)}</strong>
      ${pid ? html`${button('Stop', 'stop', exitCode === undefined)}${button('Crash', 'crash', isRunning)}
          ${button('Restart', 'restart', true)}
          ${isCutOff(member) ? button('Reconnect', 'reconnect', isRunning) : button('Cut off', 'cut', isRunning)}`
        : html`<small>A single member runs in the playground's own process, so it cannot be stopped here.</small>`}
    </div>
    <form class="controls" onSubmit=${write}>
      <input name="key" aria-label="Key" defaultValue="greeting" maxlength="200" required />
      <input name="value" aria-label="Value" defaultValue="hello" maxlength="400" />
      <button class="primary">Write</button>
    </form>
  </div>`;
}

/** @param {Stage} stage */
const momentOf = ({ skew, film }) => Math.max(Date.now() + skew - LAG_MILLIS, [...film.states.values()][0][0].at);

/** @param {Props} props */
function LiveRing({ stage, member, onChoose }) {
  const [, redraw] = useState({});
  useFrames(true, () => redraw({}));
  const time = momentOf(stage);
  return html`<${Ring} film=${stage.film} members=${membersAt(stage.film, time)} time=${time}
    witness=${stage.witness} chosen=${member.name} onChoose=${onChoose} />`;
}

/** @param {{stage: Stage}} props */
const Events = ({ stage }) => html`<section aria-labelledby="events">
  <h2 id="events">Events <small>newest first</small></h2>
  <ul class="rows feed" tabindex="0">
    ${stage.events.toReversed().map(({ at, who, text, tone }) => html`<li><div>
      <span><strong>${visible(who)}</strong> <span class=${tone}>${visible(text)}</span></span>
      <time class="muted">${clock(at)}</time>
    </div></li>`)}
  </ul>
</section>`;

/** @param {Props} props */
const Raft = (props) => html`<div class="halves stage playground">
  <section aria-labelledby="members">
    <h2 id="members">Members <small>click one to choose it</small></h2>
    <${LiveRing} ...${props} />
    <${Controls} ...${props} />
    <${Legend} />
  </section>
  <div class="stack">
    <section aria-labelledby="logs">
      <h2 id="logs">Logs</h2>
      <${Logs} members=${membersAt(props.stage.film, momentOf(props.stage))} />
    </section>
    <${Events} stage=${props.stage} />
    <${Client} client=${props.client} />
  </div>
</div>`;

/** @param {Props} props */
function Actors({ stage, member: { name, pid, scene }, onChoose, client }) {
  const [refusal, setRefusal] = useState('');
  /** @type {import('./actors.js').Inject} */
  const inject = (fault, request) =>
    post(fault, { member: name, ...request }).then(() => setRefusal(''), ({ message }) => setRefusal(message));
  return html`<div class="halves stage supervised">
      ${scene && html`<${Supervision} actors=${scene.actors}>Start the client, and kill an actor below.<//>`}
      <${Client} client=${client} />
    </div>
    <section aria-labelledby="tree">
      <div class="heading">
        <h2 id="tree">The actors of ${visible(name)}</h2>
        <span class="failing" role="alert">${refusal}</span>
        <${Segments} label="Member" chosen=${name} onChoose=${onChoose}
          choices=${stage.scene.members.map((each) => [each.name, visible(each.name)])} />
      </div>
      ${scene ? html`<${ActorTree} key=${pid} actors=${scene.actors} inject=${inject} />`
        : html`<p class="empty">${visible(name)} does not answer.</p>`}
    </section>`;
}

/** @param {{stage: Stage}} props */
function Verdict({ stage }) {
  const [tone, title, reason] = verdictOf(stage);
  return html`<p class="status" role="status">
    <span class="badge ${tone}"><${Icon} name=${tone} />${visible(title)}</span><span class="muted">${reason}</span>
  </p>`;
}

function Playground() {
  const title = useRoute().screen === 'actors' ? 'Actors' : 'Raft';
  const [logins, setLogins] = useState(0);
  const [chosen, onChoose] = useState('');
  const { data, error, at, isLate } = useStage(logins);
  const stage = error ? undefined : data;
  /** @type {SceneMember[]} */
  const members = data?.scene.members ?? [];
  const member = members.find(({ name }) => name === chosen) ?? members[0];
  const client = useClient(member?.name);
  return html`<aside class="sidebar">
      <a class="brand" href=${link('raft')}><${Icon} name="akkad" />akkad</a>
      <nav aria-label="Screens">
        ${['Raft', 'Actors'].map((each) => html`<a href=${link(each.toLowerCase())}
          aria-current=${each === title ? 'page' : undefined}><${Icon} name=${each} />${each}</a>`)}
        ${member?.page && html`<a href=${member.page} target="_blank" rel="noreferrer">
          <${Icon} name="Now" />Console of ${visible(member.name)}
        </a>`}
      </nav>
      <div class="tools"><${ThemeButton} /></div>
    </aside>
    <main>
      <header>
        <h1>Playground</h1>
        ${stage && html`<${Verdict} stage=${stage} />`}
        ${stage && members.length > 1 && html`<${SlowNetwork} stage=${stage} />`}
        ${hasLogin() && html`<${Account} user="root" />`}
      </header>
      ${error?.status === 401 ? html`<${Login} onDone=${() => setLogins(logins + 1)} />`
        : error && html`<p class="empty" role="alert">The playground does not answer. Is akkad local still running?</p>`}
      ${stage && isLate && html`<${AsOf} at=${at}>Waiting for newer data.<//>`}
      ${stage && html`<${title === 'Raft' ? Raft : Actors} ...${{ stage, member, onChoose, client }} />`}
    </main>`;
}

render(html`<${Playground} />`, document.getElementById('app'));
