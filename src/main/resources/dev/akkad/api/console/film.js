// What the player and the playground draw, from a trace or from a live cluster. Times are milliseconds.
/** @import { Frame, ScreenProps } from './model.js' */
import { momentOf } from './moment.js';

/**
 * @typedef {{last: number, starts: number[][]}} Disk a log on disk; each of its terms as [first index, term], newest first
 * @typedef {object} State
 * @property {number} at
 * @property {string} role
 * @property {boolean} [isKnown] whether more than its role is known
 * @property {number} term
 * @property {number} commit
 * @property {number} last
 * @property {number[]} terms of its last entries
 * @property {Disk} [disk] only a trace has it
 */

/**
 * @typedef {State & {name: string}} NamedState
 * @typedef {{at: number, arrives: number, from: string, to: string, kind: string, isLost?: boolean}} Message
 * @typedef {{at: number, until: number, timeout: number}} Timer an election timer, as it was set
 * @typedef {{at: number, from: number, until: number, who: string, text: string, tone: string}} Step
 * @typedef {{at: number, who: string, to: string, term: number, durable: boolean}} Vote
 * @typedef {{at: number, who: string, text: string, kind?: string, meaning?: string, term?: number, entry?: number}} Failure
 * @typedef {Partial<Record<'seed' | 'again' | 'test' | 'scenario' | 'purpose' | 'mutant' | 'bug', string>>} About
 * @typedef {object} Film
 * @property {number} begin
 * @property {number} end
 * @property {Map<string, State[]>} states
 * @property {Message[]} messages
 * @property {{at: number, until: number, from: string, to: string}[]} cuts
 * @property {{at: number, text: string}[]} notes the captions
 * @property {Map<string, Timer[]>} timers
 * @property {Step[]} steps what the timeline shows
 * @property {Vote[]} votes
 * @property {Failure[]} failures the earliest first
 * @property {Step[]} clues the few steps that the report gives for the first failure
 * @property {About} about what was run, from the first line of a trace
 */

/** @returns {Film} */
export const empty = () => ({
  begin: 0, end: 0, states: new Map(), timers: new Map(), messages: [], cuts: [], notes: [], steps: [], votes: [],
  failures: [], clues: [], about: {},
});
const BLANK = { role: '', term: 0, commit: 0, last: 0, terms: [] };
const MEMBERS_MAX = 16;

/** How many of `sorted` are not after `time`. @param {{at: number}[]} sorted @param {number} time */
export function upTo(sorted, time) {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle].at <= time) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** @template {{at: number}} T @param {T[]} sorted @param {number} time @returns {T | undefined} */
export const latest = (sorted, time) => sorted[upTo(sorted, time) - 1];

/** @param {Film} film @param {number} time @returns {NamedState[]} */
export const membersAt = (film, time) => [...film.states].flatMap(([name, states]) => {
  const state = latest(states, time);
  return state?.role ? [{ ...state, name }] : [];
});

/** @param {Film} film @param {string} name @param {number} at @param {Partial<State>} state */
export function change(film, name, at, state) {
  if (!film.states.has(name) && film.states.size < MEMBERS_MAX) film.states.set(name, []);
  const states = film.states.get(name);
  states?.push({ ...BLANK, ...states.at(-1), ...('term' in state && { isKnown: true }), ...state, at });
}

/** @template T @param {Map<string, T[]>} lists @param {string} name @param {T} item */
export function append(lists, name, item) {
  if (!lists.has(name)) lists.set(name, []);
  lists.get(name)?.push(item);
}

/**
 * A second's messages are not recorded. One dot stands for them, where two reports show that they passed.
 * @param {Frame} before
 * @param {Frame} frame
 * @returns {Message[]}
 */
function messagesBetween(before, frame) {
  return frame.members.flatMap(({ name, fresh, report }) => {
    if (!fresh || !report?.leader || report.leader === name) return [];
    const earlier = before.members.find((member) => member.name === name)?.report ?? report;
    const kind = report.last > earlier.last ? 'AppendRequest' : 'Heartbeat';
    return [{ at: before.at, arrives: frame.at, from: report.leader, to: name, kind }];
  });
}

/** @param {Frame} frame @param {number} until */
function cutsOf({ at, members }, until) {
  return members.filter(({ fresh }) => fresh).flatMap(({ name: to, report }) => members
    .filter(({ name }) => name !== to && !report?.hears.includes(name))
    .map(({ name }) => ({ at, until, from: name, to })));
}

/** @param {ScreenProps['live']} live @returns {Film} */
export function ofLive({ now, frames, events }) {
  const begin = (frames[1] ?? frames[0]).at; // the peers are asked only after the first frame
  const film = { ...empty(), notes: events.filter(({ kind }) => kind !== 'stall'), begin, end: now.at };
  frames.forEach((frame, i) => {
    const members = momentOf(frame, frames[i - 1], now.self);
    const removed = [...film.states.keys()].filter((name) => !members.some((member) => member.name === name));
    members.forEach((member) => change(film, member.name, frame.at, member));
    removed.forEach((name) => change(film, name, frame.at, BLANK));
    film.cuts.push(...cutsOf(frame, frames[i + 1]?.at ?? Infinity));
    if (i > 0) film.messages.push(...messagesBetween(frames[i - 1], frame));
  });
  return film;
}
