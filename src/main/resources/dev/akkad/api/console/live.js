// What the member says once a second, and the last 15 minutes of it.
/** @import { ClusterEvent, Line, Live, Startup } from './model.js' */
import { useEffect, useState } from './preact.js';
import { lines, recognize } from './api.js';
import { pause, refresh, useWork } from './load.js';

const KEPT = 900;
const SILENCE_MILLIS_MAX = 4000;
const RETRY_SECONDS_MAX = 30;
const EVENTS_OF_A_KIND = 100;

/** @type {Live} */
const NOTHING = { urls: {}, frames: [], samples: [], events: [] };

/** The last of each kind, by time. @param {ClusterEvent[]} events */
function recent(events) {
  return [...new Set(events.map(({ kind }) => kind))]
    .flatMap((kind) => events.filter((event) => event.kind === kind).slice(-EVENTS_OF_A_KIND))
    .sort((one, other) => one.at - other.at);
}

/** @param {Live} live @param {Line} line @returns {Live} */
function next(live, line) {
  const { lab, user, restriction } = line;
  const before = line.first ? { ...NOTHING, frames: live.frames, lab, user, restriction } : live;
  const samples = line.samples.map(([at, leader, term, revision, health, size, liveBytes, loads]) => ({
    at, leader, term, revision, health, size, live: liveBytes, loads: new Map(Object.entries(loads)),
  }));
  return {
    ...before,
    now: line,
    urls: line.urls ?? before.urls,
    frames: [...before.frames, { at: line.at, members: line.members }].slice(-KEPT),
    samples: [...before.samples, ...samples].slice(-KEPT),
    events: recent([...before.events, ...line.events.map(([at, text, kind]) => ({ at, text, kind }))]),
  };
}

/** @typedef {{status?: number, message?: string, startup?: Startup}} Ending */

/**
 * Reads until the stream breaks. A member that is frozen or cut off closes nothing, so silence counts too.
 * @param {AbortSignal} signal
 * @param {(line: Line) => void} onLine
 * @returns {Promise<Ending>}
 */
async function read(signal, onLine) {
  const silence = new AbortController();
  let timer = 0;
  const watch = () => {
    clearTimeout(timer);
    timer = setTimeout(() => silence.abort(), SILENCE_MILLIS_MAX);
  };
  watch();
  try {
    for await (const line of lines('now', {}, AbortSignal.any([signal, silence.signal]))) {
      watch();
      recognize(line.identity);
      onLine(line);
    }
    return {};
  } catch (error) {
    return /** @type {Ending} */ (error);
  } finally {
    clearTimeout(timer);
    silence.abort();
  }
}

let remembered = NOTHING;

/** @param {number} logins counts up to start anew @returns {Live} */
export function useLive(logins) {
  // A tab that nobody sees gives its stream back.
  const [isHidden, setHidden] = useState(document.hidden);
  useEffect(() => document.addEventListener('visibilitychange', () => setHidden(document.hidden)), []);
  const { data } = useWork([logins, isHidden], async (show, signal) => {
    /** @param {Live} live */
    const set = (live) => show({ data: live });
    for (let wait = 1; !isHidden && !signal.aborted; wait = Math.min(RETRY_SECONDS_MAX, 2 * wait)) {
      const { status, message = '', startup } = await read(signal, (line) => {
        wait = 1;
        // The member may have restarted meanwhile.
        if (line.first && remembered.now) refresh();
        remembered = next(remembered, line);
        set(remembered);
      });
      if (status === 401 || status === 403 || startup) remembered = NOTHING;
      if (status === 401) {
        set({ ...NOTHING, broken: { status } });
        return;
      }
      if (startup) {
        wait = 1;
        set({ ...NOTHING, startup: { ...startup, text: message } });
      } else {
        set({ ...remembered, broken: { status, text: status ? message : '', wait } });
      }
      await pause(wait * 1000);
    }
  });
  return data ?? (remembered.now ? { ...remembered, broken: { text: 'Connecting again.', wait: 0 } } : NOTHING);
}
