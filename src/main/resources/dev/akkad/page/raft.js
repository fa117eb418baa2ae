import { html, useEffect, useMemo, useRef, useState } from './preact.js';
import { useWork } from './api.js';
import { latest, ofLive, ofTrace } from './film.js';
import { Answer, Lane, Slider, joined, tint } from './parts.js';
import { Legend, Logs, Ring } from './ring.js';
import { drift, go, link } from './route.js';
import { clock, visible } from './text.js';

const STORIES = {
  election: 'An election',
  'split-vote': 'A split vote',
  partition: 'A partition',
  'stale-read': 'A stale read, prevented',
  learner: 'A learner',
};
const SLOWER = [1, 3, 10, 100, 1000];
const TRACE_BYTES_MAX = 200 << 20;
const NOT_A_TRACE = { status: 400, message: 'This is no trace of akkad sim of this release, or it is above 200 MiB.' };
/** The live film is played a second late, so that its dots know where they go. */
const LIVE_DELAY_MILLIS = 1000;

const wantsStillness = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Calls `onFrame(elapsedMillis)` for every frame of the screen while `isOn`. */
function useFrames(isOn, onFrame) {
  const current = useRef();
  current.current = onFrame;
  useEffect(() => {
    let [last, request] = [performance.now(), 0];
    const frame = (now) => {
      current.current(Math.max(0, Math.min(100, now - last)));
      [last, request] = [now, requestAnimationFrame(frame)];
    };
    if (isOn) request = requestAnimationFrame(frame);
    return () => cancelAnimationFrame(request);
  }, [isOn]);
}

/** Who leads over time, in the colour of the term. */
function leaderships(film) {
  return [...film.states.values()].flatMap((states) => joined(states.map(({ at, role, term }, i) => ({
    from: Math.max(at, film.begin), to: states[i + 1]?.at ?? film.end, tone: role === 'leader' && tint(term),
  })).filter(({ to }) => to > film.begin)));
}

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
  const hold = (at) => {
    setPlaying(false);
    setMoment(at);
    drift(link('raft', source, { at }));
  };
  const play = () => {
    setMoment(time === film.end && !isLive ? film.begin : time);
    setPlaying(true);
    drift(link('raft', source));
  };
  const say = isLive ? clock : (at) => `${((at - film.begin) / 1000).toFixed(3)} s`;
  const marks = useMemo(() => leaderships(film), [film]);
  const note = latest(film.notes, time);
  return html`<section aria-label="Player">
    <p class="caption" aria-live=${isLive ? 'off' : 'polite'}>
      ${note && html`<span class="muted">${say(note.at)} </span>${visible(note.text)}`}
    </p>
    <div class="halves">
      <${Ring} film=${film} time=${time} />
      <div><${Logs} film=${film} time=${time} /><${Legend} /></div>
    </div>
    <div class="lanes">
      <${Lane} name="a leader" begin=${film.begin} end=${film.end} at=${time} marks=${marks} />
      <${Slider} begin=${film.begin} end=${film.end} at=${time} onMove=${hold} say=${say} />
    </div>
    <div class="controls">
      <button data-key=" " aria-pressed=${!isPlaying} onClick=${() => (isPlaying ? hold(time) : play())}>Hold</button>
      <button data-key="[" onClick=${() => hold(film.notes.findLast(({ at }) => at < time)?.at ?? film.begin)}>Step back</button>
      <button data-key="]" onClick=${() => hold(film.notes.find(({ at }) => at > time)?.at ?? film.end)}>Step on</button>
      <label>Speed <select value=${slower} onChange=${(event) => setSlower(Number(event.target.value))}>
        ${SLOWER.map((each) => html`<option value=${each}>${each === 1 ? 'real time' : `1/${each}`}</option>`)}
      </select></label>
      <span class="muted">${say(time)}</span>
    </div>
  </section>`;
}

function Cluster({ live, from }) {
  const film = useMemo(() => ofLive(live), [live]);
  return html`<p class="muted">
      This cluster since you opened the page, sampled once a second: one dot stands for all that a follower got in that second.
    </p>
    <${Player} film=${film} source="" isLive from=${from} />`;
}

function Recorded({ source, file, from }) {
  const film = useWork([source, file?.name, file?.lastModified], async (set) => {
    if (source === 'trace' && !file) throw { status: 404, message: 'Choose a file of akkad sim --trace, or drop it here.' };
    if (source === 'trace' && file.size > TRACE_BYTES_MAX) throw NOT_A_TRACE;
    const text = await (source === 'trace' ? file : await fetch(`stories/${source}.jsonl`)).text();
    try {
      set(ofTrace(text));
    } catch {
      throw NOT_A_TRACE;
    }
  });
  return html`<${Answer} of=${film}>${(data) => html`<${Player} film=${data} source=${source} from=${from} />`}<//>`;
}

export function Raft({ live, route: { path, query } }) {
  const [file, setFile] = useState();
  const open = (chosen) => {
    setFile(chosen);
    go(link('raft', 'trace'));
  };
  useEffect(() => {
    const over = (event) => event.preventDefault();
    const drop = (event) => (over(event), open(event.dataTransfer.files[0]));
    const listening = new AbortController();
    addEventListener('dragover', over, { signal: listening.signal });
    addEventListener('drop', drop, { signal: listening.signal });
    return () => listening.abort();
  }, []);
  const source = path === 'trace' || Object.hasOwn(STORIES, path) ? path : '';
  const from = Number(query.at) || 0;
  return html`<div class="controls">
      <nav aria-label="What to play">
        ${Object.entries({ '': 'This cluster', ...STORIES }).map(([name, title]) =>
          html`<a href=${link('raft', name)} aria-current=${name === source ? 'page' : undefined}>${title}</a>`)}
      </nav>
      <label>A trace <input type="file" onChange=${(event) => open(event.target.files[0])} /></label>
    </div>
    ${source ? html`<${Recorded} key=${source} source=${source} file=${file} from=${from} />`
      : html`<${Cluster} live=${live} from=${from} />`}`;
}
