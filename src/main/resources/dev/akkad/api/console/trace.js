// Reads a trace of the simulation. docs/develop/simulation.md has its schema.
/** @import { Disk, Film, Message, Vote } from './film.js' */
/** @import { TraceEvent as Common } from './model.js' */
import { append, change, empty } from './film.js';

/** @typedef {Common & Disk & Vote} TraceEvent each kind has only some of these fields */

const NANOS = 1e6;
export const [FAULTS, LEASES, FAILURE] = ['Faults', 'Leases', 'Failure'];

/** The events of members and faults that get a caption, with their tones. */
const TOLD = new Map(Object.entries({
  fault: '', start: '', adopt: '', change: '', leads: 'accent', minority: 'warning',
  kill: 'warning', struck: 'warning', crash: 'failing', ends: 'failing',
}));

/** Of the lines of a world's story; the other kinds are ordinary. */
const TONES = new Map(Object.entries({
  'blocked-event-loop': 'failing', 'overtaken-write': 'failing', 'missed-change': 'failing', 'lost-lease': 'failing',
  'lost-answer': 'warning', 'failed-renewal': 'warning', kill: 'warning', 'cut-off': 'warning', pause: 'warning',
}));

/** Of a member that is down, only the disk is left. @param {Film} film @param {TraceEvent} crash */
function readCrash(film, { at, who }) {
  const disk = film.states.get(who)?.at(-1)?.disk;
  change(film, who, at, { role: 'down', ...(disk && { last: disk.last, terms: [] }) });
}

/** @param {Film} film @param {TraceEvent[]} events */
function readRaft(film, events) {
  /** @type {Map<number, Message>} */
  const flying = new Map();
  for (const event of events) {
    const { at, what, who, to, packet } = event;
    if (what === 'state') change(film, who, at, event);
    if (what === 'disk') change(film, who, at, { disk: event.starts && event });
    if (what === 'vote') film.votes.push(event);
    if (what === 'crash') readCrash(film, event);
    if (what === 'start') change(film, who, at, { role: 'starting' });
    if (what === 'timer') append(film.timers, who, { at, until: event.until, timeout: event.timeout / NANOS });
    if (what === 'send') {
      const message = { at, arrives: at, from: who, to, kind: event.kind, isLost: true };
      film.messages.push(message);
      flying.set(packet, message);
    }
    if (what === 'receive') {
      Object.assign(flying.get(packet) ?? {}, { arrives: at, isLost: false });
      flying.delete(packet);
    }
    if (what === 'cut') film.cuts.push({ at, until: Infinity, from: who, to });
    if (what === 'mend') {
      film.cuts.filter((cut) => cut.until === Infinity && cut.from === who && cut.to === to)
        .forEach((cut) => Object.assign(cut, { until: at }));
    }
  }
  // A lost message flies for as long as the one before it did, and gets halfway.
  let flight = 1;
  for (const message of film.messages) {
    if (message.isLost) message.arrives = message.at + flight;
    flight = message.arrives - message.at;
  }
}

/** The calls of the simulation's own clients, each of which has one at a time. @type {typeof readRaft} */
function readCalls({ steps, end }, events) {
  /** @type {Map<string, TraceEvent>} */
  const open = new Map();
  /** @param {TraceEvent} call @param {number} until @param {string} outcome @param {string} tone */
  const finish = ({ at, who, text }, until, outcome, tone) => {
    steps.push({ at: until, from: at, until, who, text: `asks ${text.replace(' ', ' for a ')}: ${outcome}`, tone });
    open.delete(who);
  };
  for (const event of events) {
    const { at, what, who, text } = event;
    const call = open.get(who);
    if (what === 'ask') open.set(who, event);
    if (what === 'told' && call) finish(call, at, text, '');
    if (what === 'unanswered' && call) finish(call, at, `no answer, ${text}`, 'warning');
    if (what === 'watch') steps.push({ at, from: at, until: at, who, text: `is told of revision ${text}`, tone: '' });
  }
  open.forEach((call) => finish(call, end, 'no answer yet', ''));
}

/** Faults, leases, failures and a world's story. @type {typeof readRaft} */
function readStory({ steps, notes, clues }, events) {
  // The story repeats the events of kind `process`, with what only hindsight shows.
  const ofProcess = events.some(({ what }) => what === 'story') ? 'story' : 'process';
  for (const { what, who, text, from, until, kind, site, moment } of events) {
    /** @param {string} lane @param {string} said @param {string} tone */
    const add = (lane, said, tone) => steps.push({ at: moment, from, until, who: lane, text: said, tone });
    const line = { at: moment, from, until, who, text: site ? `${text}  [${site}]` : text, tone: TONES.get(kind) ?? '' };
    if (what === ofProcess) steps.push(line);
    if (what === 'clue') clues.push(line);
    if (what === 'lease') add(who || LEASES, text, 'good');
    if (what === 'call') add(who, text, '');
    if (what === 'effect' || what === 'loss') add(FAULTS, text, 'warning');
    if (what === 'healed') {
      steps.filter((step) => step.who === FAULTS && step.until > from)
        .forEach((step) => Object.assign(step, { until: from }));
    }
    if (what === 'failure') add(who || FAILURE, text, 'failing');
    if (what === 'note' || what === 'fault') add(FAULTS, `${who} ${text}`, '');
    else if (TOLD.has(what)) add(who || FAULTS, `${what}: ${text}`, TOLD.get(what) ?? '');

    if (TOLD.has(what)) notes.push({ at: moment, text: `${what}: ${who} ${text}` });
    if ([ofProcess, 'effect', 'note'].includes(what)) notes.push({ at: moment, text: `${who} ${text}` });
    if (what === 'failure') notes.push({ at: moment, text: `A check fails${who && ` for ${who}`}.` });
  }
}

/** With its times in milliseconds. @param {string} line @returns {TraceEvent} */
function parse(line) {
  const event = JSON.parse(line);
  const { at, from = at, until = from, moment = from, who = '', text = '' } = event;
  return Object.assign(event, {
    at: at / NANOS, from: from / NANOS, until: until / NANOS, moment: moment / NANOS,
    who: String(who), text: String(text),
  });
}

/**
 * @param {string} text JSON lines, as `akkad sim --trace` writes them
 * @param {boolean} [isStory] whether it is one of the console's own, whose notes tell all that matters
 * @returns {Film}
 */
export function ofTrace(text, isStory) {
  const [first, ...lines] = text.split('\n').filter((line) => line.trim());
  const { schema, ...header } = JSON.parse(first);
  const events = lines.map(parse);
  const end = events.at(-1)?.at ?? NaN;
  if (schema !== 1 || !Number.isFinite(end)) throw new Error('not a trace');
  // The checks at the end of a run write their failures last, although these may have happened first.
  const failures = events.filter(({ what }) => what === 'failure').map((event) => ({ ...event, at: event.from }))
    .sort((one, other) => one.at - other.at);
  const about = Object.fromEntries(Object.entries(header).map(([name, value]) => [name, String(value)]));
  const film = { ...empty(), end, about, failures };
  readRaft(film, events);
  if (isStory) {
    const notes = events.filter(({ what }) => what === 'note');
    return { ...film, notes, begin: notes[0].at };
  }
  readCalls(film, events);
  readStory(film, events);
  [film.steps, film.notes].forEach((all) => all.sort((one, other) => one.at - other.at));
  return film;
}
