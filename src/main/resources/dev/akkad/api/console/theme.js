import { html } from './preact.js';
import { Icon } from './icons.js';

const root = document.documentElement;
root.dataset.theme = localStorage.getItem('theme') ?? '';

function changeTheme() {
  const { theme } = root.dataset;
  const isDark = theme ? theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  root.dataset.theme = isDark ? 'light' : 'dark';
  localStorage.setItem('theme', root.dataset.theme);
}

export const ThemeButton = () =>
  html`<button data-key="t" aria-label="Theme" title="Dark or light" onClick=${changeTheme}>
    <${Icon} name="Theme" />
  </button>`;
