// The frame of the page. Views are functions of state, and whatever users wrote reaches the document as text only.
/** @import { Live, ScreenProps } from './model.js' */
import { html, render, useEffect, useState } from './preact.js';
import { Actors } from './actors.js';
import { Clients } from './clients.js';
import { Icon } from './icons.js';
import { Help, onKey } from './keyboard.js';
import { Keys } from './keys.js';
import { Leases } from './leases.js';
import { useLive } from './live.js';
import { useWork } from './load.js';
import { Account, Login } from './login.js';
import { Now } from './now.js';
import { Raft } from './raft.js';
import { link, useRoute } from './route.js';
import { visible } from './text.js';
import { ThemeButton } from './theme.js';
import { Usage } from './usage.js';
import { Disconnected, Findings, Starting, Status } from './verdict.js';
import { Watches } from './watches.js';

/** Only a member with --lab serves the module. @param {ScreenProps} props */
function Lab(props) {
  const { data } = useWork([], async (set) => set({ data: await import('./lab.js') }));
  return data && html`<${data.Lab} ...${props} />`;
}

const SCREENS = { Now, Keys, Usage, Clients, Watches, Leases, Raft, Actors };
const HEALTH_SCREENS = ['Now', 'Raft', 'Actors'];

/** @param {ScreenProps} props */
const Restricted = ({ live }) => html`<section aria-labelledby="restricted">
  <h2 id="restricted">This address shows only the cluster's health</h2>
  <p>${live.restriction}</p>
</section>`;

/** @param {{live: Live, titles: string[], current: string, showsHelp: boolean, onHelp: () => void}} props */
const Sidebar = ({ live: { now }, titles, current, showsHelp, onHelp }) => html`<aside class="sidebar">
  <a class="brand" href=${link('now')}><${Icon} name="akkad" />akkad</a>
  ${now && html`<nav aria-label="Screens">
      ${titles.map((title) => html`<a href=${link(title.toLowerCase())}
        aria-current=${title === current ? 'page' : undefined}><${Icon} name=${title} />${title}</a>`)}
    </nav>
    <dl>
      <dt>Served by</dt><dd>${visible(now.self)}</dd>
      <dt>Cluster ID</dt><dd><code>${now.cluster}</code></dd>
    </dl>`}
  <div class="tools">
    <${ThemeButton} />
    <button data-key="?" aria-label="Keyboard" title="Keyboard shortcuts" aria-pressed=${showsHelp} onClick=${onHelp}>
      <${Icon} name="Keyboard" />
    </button>
  </div>
</aside>`;

/** @param {Live} live */
function tabTitle({ now, broken, startup }) {
  if (now) return `${broken ? 'Disconnected' : now.verdict.title} · ${now.self} · akkad`;
  return startup ? `${startup.title} · akkad` : 'akkad';
}

function App() {
  const route = useRoute();
  const [logins, setLogins] = useState(0);
  const [showsHelp, setShowsHelp] = useState(false);
  const live = useLive(logins);
  const { now, broken } = live;
  const screens = Object.entries(live.lab ? { ...SCREENS, Lab } : SCREENS);
  const [title, Chosen] = screens.find(([name]) => name.toLowerCase() === route.screen) ?? screens[0];
  const Screen = live.restriction && !HEALTH_SCREENS.includes(title) ? Restricted : Chosen;
  // This cluster's health says nothing about a recording.
  const showsHealth = !broken && !(title === 'Raft' && route.path);
  useEffect(() => {
    document.title = tabTitle(live);
  }, [tabTitle(live)]);
  return html`<${Sidebar} live=${live} titles=${screens.map(([name]) => name)} current=${title}
      showsHelp=${showsHelp} onHelp=${() => setShowsHelp(!showsHelp)} />
    <main>
      ${now && html`<header>
        <h1>${title}</h1>
        ${showsHealth && html`<${Status} now=${now} />`}
        <${Account} user=${live.user} />
      </header>`}
      ${showsHelp && html`<${Help} />`}
      ${live.startup && html`<${Starting} startup=${live.startup} />`}
      ${broken?.status === 401
        ? html`<${Login} onDone=${() => setLogins(logins + 1)} />`
        : broken && html`<${Disconnected} now=${now} broken=${broken} />`}
      ${now && showsHealth && html`<${Findings} live=${live} isExpanded=${title === 'Now' || title === 'Lab'} />`}
      ${now && html`<${Screen} live=${live} route=${route} />`}
    </main>`;
}

addEventListener('keydown', onKey);
render(html`<${App} />`, document.getElementById('app'));
