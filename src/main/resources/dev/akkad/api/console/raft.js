/** @import { Film } from './film.js' */
/** @import { ScreenProps } from './model.js' */
import { html, useEffect, useMemo, useState } from './preact.js';
import { ofLive } from './film.js';
import { useWork } from './load.js';
import { Answer } from './parts.js';
import { Player } from './player.js';
import { drift, go, link } from './route.js';
import { visible } from './text.js';
import { ofTrace } from './trace.js';

const STORIES = {
  election: 'Election',
  'split-vote': 'Split vote',
  partition: 'Partition',
  'stale-read': 'Stale read prevented',
  learner: 'Learner',
};
const TRACE_BYTES_MAX = 200 << 20;
const NOT_A_TRACE = { status: 400, message: 'This is no trace of akkad sim of this release, or it is above 200 MiB.' };

/** @param {string} source @returns {(at?: number) => void} keeps a paused moment in the address */
const remember = (source) => (at) => drift(link('raft', source, { at }));

/** @param {{live: ScreenProps['live'], from: number}} props */
function Cluster({ live, from }) {
  const film = useMemo(() => ofLive(live), [live]);
  return html`<${Player} film=${film} onSeek=${remember('')} isLive from=${from} />`;
}

/** @param {{source: string, file?: File, from: number}} props */
function Recorded({ source, file, from }) {
  const film = useWork([source, file?.name, file?.lastModified], async (set) => {
    const input = source === 'trace' ? file : await (await fetch(`stories/${source}.jsonl`)).blob();
    if (!input) throw { status: 404, message: 'Choose a file of akkad sim --trace, or drop it here.' };
    if (input.size > TRACE_BYTES_MAX) throw NOT_A_TRACE;
    const text = await input.text();
    try {
      set({ data: ofTrace(text, source !== 'trace') });
    } catch {
      throw NOT_A_TRACE;
    }
  });
  return html`<${Answer} of=${film}>
    ${(/** @type {Film} */ data) => html`<${Player} film=${data} onSeek=${remember(source)} from=${from} />`}
  <//>`;
}

/** @param {ScreenProps} props */
export function Raft({ live, route: { path, query } }) {
  const [file, setFile] = useState(/** @type {File | undefined} */ (undefined));
  /** @param {File} [chosen] */
  const open = (chosen) => {
    setFile(chosen);
    go(link('raft', 'trace'));
  };
  useEffect(() => {
    const listening = new AbortController();
    addEventListener('dragover', (event) => event.preventDefault(), { signal: listening.signal });
    addEventListener('drop', (event) => {
      event.preventDefault();
      open(event.dataTransfer?.files[0]);
    }, { signal: listening.signal });
    return () => listening.abort();
  }, []);
  const source = path === 'trace' || Object.hasOwn(STORIES, path) ? path : '';
  const from = Number(query.at) || 0;
  /** @param {{target: HTMLInputElement}} event */
  const choose = ({ target }) => open(target.files?.[0]);
  return html`<div class="controls sources">
      <nav class="segments" aria-label="What to play">
        ${Object.entries({ '': 'This cluster', ...STORIES }).map(([name, title]) =>
          html`<a href=${link('raft', name)} aria-current=${name === source ? 'page' : undefined}>${title}</a>`)}
      </nav>
      <label class="button">Open a trace…<input type="file" onChange=${choose} /></label>
      ${source === 'trace' && file && html`<small>${visible(file.name)}</small>`}
    </div>
    ${source ? html`<${Recorded} key=${source} source=${source} file=${file} from=${from} />`
      : html`<${Cluster} live=${live} from=${from} />`}`;
}
