// Plays a film, in the console and in the file of a failure.
/** @import { Film } from './film.js' */
import { html, useEffect, useMemo, useRef, useState } from './preact.js';
import { Failure } from './failure.js';
import { latest, membersAt } from './film.js';
import { Lane, Slider, tint } from './lanes.js';
import { Logs } from './logs.js';
import { Legend, Ring } from './ring.js';
import { clock, visible } from './text.js';
import { rolesOf, Steps, Timeline } from './timeline.js';
import { Votes } from './votes.js';

const SLOWER = [1, 3, 10, 100, 1000];
/** The live film is played a second late, so that its dots know where they go. */
const LIVE_DELAY_MILLIS = 1000;

const wantsStillness = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** @param {boolean} isOn @param {(elapsedMillis: number) => void} onFrame is called for every frame of the screen */
export function useFrames(isOn, onFrame) {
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
  return [...film.states.keys()].flatMap((name) => rolesOf(film, name).filter(({ role }) => role === 'leader')
    .map(({ from, to, term }) => ({ from, to, tone: tint(term), label: `${name}, term ${term}` })))
    .sort((one, other) => one.from - other.from);
}

/** @param {{film: Film, isLive?: boolean, from?: number, onSeek?: (pausedAt?: number) => void}} props */
export function Player({ film, isLive, from, onSeek }) {
  const failure = film.failures.at(0);
  const present = isLive ? film.end - LIVE_DELAY_MILLIS : film.begin;
  const [moment, setMoment] = useState(from || failure?.at || present);
  const [isPlaying, setPlaying] = useState(!from && !failure && (isLive || !wantsStillness()));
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
    onSeek?.(at);
  };
  const play = () => {
    setMoment(time === film.end && !isLive ? film.begin : time);
    setPlaying(true);
    onSeek?.();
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
  const view = { film, time, format, onMove: pause };
  return html`
    ${failure && html`<${Failure} ...${view} />`}
    <section class="player" aria-label="Player">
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
    ${film.steps.length > 0 && html`<${Timeline} ...${view} /><${Steps} ...${view} />`}
    <div class="halves stage">
      <section aria-labelledby="messages">
        <h2 id="messages">Messages ${isLive && html`<small>sampled: one dot for each second</small>`}</h2>
        <${Ring} film=${film} members=${members} time=${time} />
        <${Legend} hasTimers=${!isLive} />
        <${Votes} film=${film} time=${time} term=${Math.max(0, ...members.map(({ term }) => term))} />
      </section>
      <section aria-labelledby="logs"><h2 id="logs">Logs</h2><${Logs} members=${members} /></section>
    </div>`;
}
