// What the member says once a second, and the last 15 minutes of it.
import { useEffect, useState } from './preact.js';
import { lines, pause, useWork } from './api.js';

const KEPT = 900;
const SILENCE_MILLIS_MAX = 4000;
const RETRY_SECONDS_MAX = 30;
const SEVERITIES = ['good', 'warning', 'failing'];

/**
 * @typedef {object} Live
 * @property {object} [now] the last line
 * @property {object[]} frames the lines since the page was opened
 * @property {{at: number, leader: string, term: number, revision: number, sync: number, severity: string}[]} samples
 * @property {{at: number, text: string}[]} events
 * @property {{text: string, applied: number, target: number, advice: string}} [startup] in place of all else
 * @property {string} [restriction] why this address shows no data
 * @property {{text: string, status?: number}} [broken] why nothing arrives
 */
const NOTHING = { frames: [], samples: [], events: [] };

function next(live, line) {
  const { lab, user, restriction } = line;
  const before = line.first ? { ...NOTHING, frames: live.frames, lab, user, restriction } : live;
  const samples = line.samples.map(([at, leader, term, revision, sync, severity]) => ({
    at, leader, term, revision, sync, severity: SEVERITIES[severity],
  }));
  return {
    ...before,
    now: line,
    frames: [...before.frames, { at: line.at, members: line.members }].slice(-KEPT),
    samples: [...before.samples, ...samples].slice(-KEPT),
    events: [...before.events, ...line.events.map(([at, text]) => ({ at, text }))].slice(-500),
  };
}

/** Reads until the stream breaks. A member that is frozen or cut off closes nothing, so silence counts too. */
async function read(signal, onLine) {
  const silence = new AbortController();
  let timer;
  const watch = () => {
    clearTimeout(timer);
    timer = setTimeout(() => silence.abort(), SILENCE_MILLIS_MAX);
  };
  watch();
  try {
    for await (const line of lines('now', {}, AbortSignal.any([signal, silence.signal]))) {
      watch();
      onLine(line);
    }
    return {};
  } catch (error) {
    return error;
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
  const { data } = useWork([logins, isHidden], async (set, signal) => {
    for (let wait = 1; !isHidden && !signal.aborted; wait = Math.min(RETRY_SECONDS_MAX, 2 * wait)) {
      const { status, message, startup } = await read(signal, (line) => {
        wait = 1;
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
