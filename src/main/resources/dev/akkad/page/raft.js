/** @import { Film } from './film.js' */
/** @import { ScreenProps } from './model.js' */
import { html, useEffect, useMemo, useRef, useState } from './preact.js';
import { useWork } from './api.js';
import { latest, membersAt, ofLive, ofTrace } from './film.js';
import { Lane, Slider, tint } from './lanes.js';
import { Logs } from './logs.js';
import { Answer } from './parts.js';
import { Legend, Ring } from './ring.js';
import { drift, go, link } from './route.js';
import { clock, visible } from './text.js';

const STORIES = {
  election: 'Election',
  'split-vote': 'Split vote',
  partition: 'Partition',
  'stale-read': 'Stale read prevented',
  learner: 'Learner',
};
const SLOWER = [1, 3, 10, 100, 1000];
const TRACE_BYTES_MAX = 200 << 20;
const NOT_A_TRACE = { status: 400, message: 'This is no trace of akkad sim of this release, or it is above 200 MiB.' };
/** The live film is played a second late, so that its dots know where they go. */
const LIVE_DELAY_MILLIS = 1000;

const wantsStillness = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** @param {boolean} isOn @param {(elapsedMillis: number) => void} onFrame is called for every frame of the screen */
function useFrames(isOn, onFrame) {
  const current = useRef(onFrame);
  current.current = onFrame;
  useEffect(() => {
    let [last, request] = [performance.now(), 0];
    /** @param {number} now */
    const frame = (now) => {
      current.current(Math.max(0, Math.min(100, now - last)));
      [last, request] = [now, requestAnimationFrame(frame)];
    };
    if (isOn) request = requestAnimationFrame(frame);
    return () => cancelAnimationFrame(request);
  }, [isOn]);
}

/** @param {Film} film */
function leaderships(film) {
  return [...film.states].flatMap(([name, states]) => states.flatMap(({ at, role, term }, i) => {
    const [from, to] = [Math.max(at, film.begin), states[i + 1]?.at ?? film.end];
    return role === 'leader' && to > from ? [{ from, to, tone: tint(term), label: `${name}, term ${term}` }] : [];
  }));
}

/** @param {{film: Film, source: string, isLive?: boolean, from: number}} props */
function Player({ film, source, isLive, from }) {
  const present = isLive ? film.end - LIVE_DELAY_MILLIS : film.begin;
  const [moment, setMoment] = useState(from || present);
  const [isPlaying, setPlaying] = useState(!from && (isLive || !wantsStillness()));
  const [slower, setSlower] = useState(isLive ? 1 : 10);
  const time = Math.max(film.begin, Math.min(film.end, moment));
  useFrames(isPlaying, (elapsed) => {
    setMoment(Math.min(film.end, (isLive && slower === 1 ? Math.max(time, present - 500) : time) + elapsed / slower));
    if (time === film.end && !isLive) setPlaying(false);
  });
  /** @param {number} at */
  const pause = (at) => {
    setPlaying(false);
    setMoment(at);
    drift(link('raft', source, { at }));
  };
  const play = () => {
    setMoment(time === film.end && !isLive ? film.begin : time);
    setPlaying(true);
    drift(link('raft', source));
  };
  /** @param {{target: HTMLSelectElement}} event */
  const changeSpeed = ({ target }) => setSlower(Number(target.value));
  /** @type {(at: number) => string} */
  const format = isLive ? clock : (at) => `${((at - film.begin) / 1000).toFixed(3)} s`;
  const axis = { begin: film.begin, end: film.end, at: time, format };
  const marks = useMemo(() => leaderships(film), [film]);
  const members = membersAt(film, time);
  const note = latest(film.notes, time);
  const previous = () => pause(film.notes.findLast(({ at }) => at < time)?.at ?? film.begin);
  const next = () => pause(film.notes.find(({ at }) => at > time)?.at ?? film.end);
  return html`<section class="player" aria-label="Player">
      <div class="controls">
        <button class="primary" data-key=" " onClick=${isPlaying ? () => pause(time) : play}>
          ${isPlaying ? 'Pause' : 'Play'}
        </button>
        <button data-key="[" onClick=${previous}>Previous event</button>
        <button data-key="]" onClick=${next}>Next event</button>
        <select aria-label="Speed" value=${slower} onChange=${changeSpeed}>
          ${SLOWER.map((each) => html`<option value=${each}>${each === 1 ? 'Real time' : `1/${each} speed`}</option>`)}
        </select>
        <time>${format(time)}</time>
      </div>
      <div class="lanes">
        <${Lane} ...${axis} name="Leader" marks=${marks} />
        <${Slider} ...${axis} onMove=${pause} />
      </div>
      <p class="caption" aria-live=${isLive ? 'off' : 'polite'}>
        ${note && html`<time class="muted">${format(note.at)} </time>${visible(note.text)}`}
      </p>
    </section>
    <div class="halves stage">
      <section aria-labelledby="messages">
        <h2 id="messages">Messages ${isLive && html`<small>sampled: one dot for each second</small>`}</h2>
        <${Ring} film=${film} members=${members} time=${time} />
        <${Legend} />
      </section>
      <section aria-labelledby="logs"><h2 id="logs">Logs</h2><${Logs} members=${members} /></section>
    </div>`;
}

/** @param {{live: ScreenProps['live'], from: number}} props */
function Cluster({ live, from }) {
  const film = useMemo(() => ofLive(live), [live]);
  return html`<${Player} film=${film} source="" isLive from=${from} />`;
}

/** @param {{source: string, file?: File, from: number}} props */
function Recorded({ source, file, from }) {
  const film = useWork([source, file?.name, file?.lastModified], async (set) => {
    const input = source === 'trace' ? file : await (await fetch(`stories/${source}.jsonl`)).blob();
    if (!input) throw { status: 404, message: 'Choose a file of akkad sim --trace, or drop it here.' };
    if (input.size > TRACE_BYTES_MAX) throw NOT_A_TRACE;
    const text = await input.text();
    try {
      set(ofTrace(text));
    } catch {
      throw NOT_A_TRACE;
    }
  });
  return html`<${Answer} of=${film}>
    ${(/** @type {Film} */ data) => html`<${Player} film=${data} source=${source} from=${from} />`}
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
