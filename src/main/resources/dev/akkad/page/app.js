// The frame of the page. Views are functions of state, and whatever users wrote reaches the document as text only.
import { html, render, useEffect, useState } from './preact.js';
import { useWork } from './api.js';
import { Watches } from './clients.js';
import { Help, onKey } from './keyboard.js';
import { Keys } from './keys.js';
import { Leases } from './leases.js';
import { useLive } from './live.js';
import { Account, Login } from './login.js';
import { Now } from './now.js';
import { Raft } from './raft.js';
import { link, useRoute } from './route.js';
import { visible } from './text.js';
import { Starting, Verdict } from './verdict.js';

function Lab(props) {
  const { data } = useWork([], async (set) => set(await import('./lab.js')));
  return data && html`<${data.Lab} ...${props} />`;
}

const SCREENS = { Now, Keys, Watches, Leases, Raft };
const HEALTH_SCREENS = ['Now', 'Raft'];
const root = document.documentElement;

function changeTheme() {
  const isDark = root.dataset.theme ? root.dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  root.dataset.theme = isDark ? 'light' : 'dark';
  localStorage.setItem('theme', root.dataset.theme);
}

const Restricted = ({ live }) => html`<section aria-labelledby="restricted">
  <h2 id="restricted">This address shows only the cluster's health</h2>
  <p>${live.restriction}</p>
</section>`;

function App() {
  const route = useRoute();
  const [logins, setLogins] = useState(0);
  const [isHelped, setHelped] = useState(false);
  const live = useLive(logins);
  const { now } = live;
  const screens = Object.entries(live.lab ? { ...SCREENS, Lab } : SCREENS);
  const [title, Chosen] = screens.find(([name]) => name.toLowerCase() === route.screen) ?? screens[0];
  const Screen = live.restriction && !HEALTH_SCREENS.includes(title) ? Restricted : Chosen;
  const state = live.broken ? 'No news' : now?.verdict.title;
  useEffect(() => {
    document.title = now ? `${state} · ${now.self} · akkad` : live.startup ? 'Starting · akkad' : 'akkad';
  }, [state, now?.self, Boolean(live.startup)]);
  return html`<header>
      <h1>akkad</h1>
      ${now && html`<nav aria-label="Screens">${screens.map(([name]) =>
        html`<a href=${link(name.toLowerCase())} aria-current=${name === title ? 'page' : undefined}>${name}</a>`)}</nav>`}
      <span class="muted">${now && `asked: ${visible(now.self)}`}</span>
      <${Account} user=${live.user} />
      <button data-key="t" onClick=${changeTheme}>Theme</button>
      <button data-key="?" aria-pressed=${isHelped} onClick=${() => setHelped(!isHelped)}>Keyboard</button>
    </header>
    <main>
      ${isHelped && html`<${Help} />`}
      ${live.startup && html`<${Starting} startup=${live.startup} />`}
      ${live.broken?.status === 401
        ? html`<${Login} onDone=${() => setLogins(logins + 1)} />`
        : (now || live.broken) && html`<${Verdict} live=${live} isWhole=${title === 'Now' || title === 'Lab'} />`}
      ${now && html`<${Screen} live=${live} route=${route} />`}
    </main>`;
}

root.dataset.theme = localStorage.getItem('theme') ?? '';
addEventListener('keydown', onKey);
render(html`<${App} />`, document.getElementById('app'));
