// The file that a failing seed or world writes: the console's player, with the trace beside it in the document.
import { html, render } from './preact.js';
import { Icon } from './icons.js';
import { onKey } from './keyboard.js';
import { Player } from './player.js';
import { ofTrace } from './trace.js';

const packed = atob(document.getElementById('trace')?.textContent ?? '');
const bytes = new Blob([new Uint8Array(packed.length).map((_, i) => packed.charCodeAt(i))]);
const film = ofTrace(await new Response(bytes.stream().pipeThrough(new DecompressionStream('gzip'))).text());

const { test, scenario = 'A simulated run', seed } = film.about;
const title = `${test ?? scenario}, seed ${seed}`;
document.title = `${title} · akkad`;
addEventListener('keydown', onKey);
render(html`<main>
  <header class="brand"><${Icon} name="akkad" /><h1>${title}</h1></header>
  <${Player} film=${film} />
</main>`, document.getElementById('app'));
