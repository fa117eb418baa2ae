// What the Raft screen plays, from a trace of the simulation or from this cluster. Times are milliseconds.

/**
 * @typedef {object} Film
 * @property {number} begin
 * @property {number} end
 * @property {Map<string, {at: number, role: string, term: number, commit: number, last: number, terms: number[]}[]>} states
 * @property {{at: number, arrives: number, from: string, to: string, kind: string, isLost?: boolean}[]} messages
 * @property {{at: number, until: number, from: string, to: string}[]} cuts
 * @property {{at: number, text: string}[]} notes
 */
const empty = () => ({ states: new Map(), messages: [], cuts: [], notes: [] });
const BLANK = { term: 0, commit: 0, last: 0, terms: [] };
const TOLD = ['fault', 'crash', 'start', 'leads', 'adopt', 'change', 'ends', 'kill'];
const MEMBERS_MAX = 16;

/** How many of `sorted` are not after `time`. */
export function upTo(sorted, time) {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle].at <= time) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const latest = (sorted, time) => sorted[upTo(sorted, time) - 1];

function change(film, name, at, state) {
  if (!film.states.has(name) && film.states.size < MEMBERS_MAX) film.states.set(name, []);
  const states = film.states.get(name);
  states?.push({ ...BLANK, ...states.at(-1), ...state, at });
}

/** @param {string} text JSON lines, as `akkad sim --trace` writes them @returns {Film} */
export function ofTrace(text) {
  const [head, ...events] = text.split('\n').filter((line) => line.trim()).map((line) => JSON.parse(line));
  if (head?.schema !== 1 || !events.some(({ what }) => what === 'state')) throw new Error('not a trace');
  const film = empty();
  const flying = new Map();
  const isStory = events.some(({ what }) => what === 'note');
  for (const event of events) {
    const { what, who, to, packet } = event;
    const at = event.at / 1e6;
    if (what === 'state') change(film, who, at, event);
    if (what === 'crash') change(film, who, at, { role: 'down' });
    if (what === 'start') change(film, who, at, { role: 'starting' });
    if (what === 'send') flying.set(packet, film.messages[film.messages.push({ at, from: who, to, kind: event.kind }) - 1]);
    if (what === 'receive' && flying.has(packet)) flying.get(packet).arrives ??= at;
    if (what === 'cut') film.cuts.push({ at, until: Infinity, from: who, to });
    if (what === 'mend') Object.assign(film.cuts.findLast((cut) => cut.from === who && cut.to === to) ?? {}, { until: at });
    if (what === 'note') film.notes.push({ at, text: String(event.text) });
    if (what === 'process') film.notes.push({ at, text: `${who} ${event.text}` });
    if (!isStory && TOLD.includes(what)) film.notes.push({ at, text: `${what}: ${who} ${event.text}` });
  }
  // A lost message flies for as long as the one before it did, and gets halfway.
  let flight = 1;
  for (const message of film.messages) {
    message.isLost = message.arrives === undefined;
    message.arrives ??= message.at + flight;
    flight = message.arrives - message.at;
  }
  return { ...film, begin: isStory ? film.notes[0].at : 0, end: events.at(-1).at / 1e6 };
}

/** A second's messages are not recorded. One dot stands for them, where two members' reports show that they passed. */
function addMessages(film, before, frame) {
  for (const { name, fresh, leader, last } of frame.members) {
    if (fresh && leader && leader !== name) {
      const kind = last > before.members.find((member) => member.name === name)?.last ? 'AppendRequest' : 'Heartbeat';
      film.messages.push({ at: before.at, arrives: frame.at, from: leader, to: name, kind });
    }
  }
}

/** @param {import('./live.js').Live} live @returns {Film} */
export function ofLive({ frames, events }) {
  const film = { ...empty(), notes: events, begin: frames[0].at, end: frames.at(-1).at };
  frames.forEach((frame, i) => {
    const until = frames[i + 1]?.at ?? Infinity;
    for (const member of frame.members) {
      change(film, member.name, frame.at, member.fresh ? member : { role: 'unknown' });
      const unheard = member.fresh ? frame.members.filter(({ name }) => name !== member.name && !member.hears.includes(name)) : [];
      film.cuts.push(...unheard.map(({ name }) => ({ at: frame.at, until, from: name, to: member.name })));
    }
    if (i > 0) addMessages(film, frames[i - 1], frame);
  });
  return film;
}
