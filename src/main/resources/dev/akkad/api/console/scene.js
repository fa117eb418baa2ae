// Turns the playground's answers, ten a second, into a film of the last seconds and a list of events.
/** @import { Film } from './film.js' */
/** @import { Scene, SceneMember } from './model.js' */
/** @import { Witness } from './pair.js' */
import { EVENT_TONES } from './actors.js';
import { append, change, empty } from './film.js';
import { leaderOf, termOf, verdictOfPair, witnessOf } from './pair.js';
import { toneOf } from './parts.js';

/**
 * @typedef {{at: number, who: string, text: string, tone: string}} Happening
 * @typedef {object} Stage
 * @property {Scene} scene
 * @property {Film} film
 * @property {Witness} [witness]
 * @property {Happening[]} events
 * @property {Map<string, number>} seen the number of the last message and event of each process
 * @property {number} skew how far the playground's clock is ahead of the browser's
 */

const KEPT_MILLIS = 5000;
const EVENTS_MAX = 200;
/** On loopback a message takes a fraction of a millisecond, which nobody could see. */
const FLIGHT_MILLIS_MIN = 250;
/** By exit code. A member that is still starting ends with 143 when it is stopped. @type {Record<number, string>} */
const ENDINGS = { 0: 'has stopped', 2: 'has crashed', 137: 'was killed', 143: 'has stopped' };

/** @param {SceneMember} member */
export function roleOf({ scene, silent, exitCode }) {
  if (exitCode !== undefined) return 'down';
  return scene?.role ?? (silent ? 'silent' : 'starting');
}

/** A silent member still has its faults, whereas a new process has none. @param {SceneMember} member */
const linksOf = ({ scene, silent, last }) => (silent ? last : scene)?.links ?? [];

/** @param {SceneMember} member @param {string} direction @param {string} name */
const linkOf = (member, direction, name) =>
  linksOf(member).find((link) => link.direction === direction && link.peer === name);

/** @param {SceneMember} from @param {SceneMember} to */
const faultsOf = (from, to) => [linkOf(from, 'out', to.name), linkOf(to, 'in', from.name)];

/** @param {SceneMember} from @param {SceneMember} to */
const isCut = (from, to) => faultsOf(from, to).some((link) => link?.lossPercent === 100);

/** Whether its own lab drops messages. @param {SceneMember} member */
export const isCutOff = (member) => linksOf(member).some(({ lossPercent }) => lossPercent > 0);

/** @param {SceneMember} member */
export const isDelayed = (member) => linksOf(member).some(({ delayMillis }) => delayMillis > 0);

/** Whether writes can commit, and why. @param {Stage} stage @returns {[string, string, string]} tone, title, reason */
export function verdictOf(stage) {
  const { members } = stage.scene;
  const quorum = Math.floor(members.length / 2) + 1;
  const running = members.filter(({ scene }) => scene);
  /** @param {SceneMember} one */
  const reach = (one) => running.filter((other) => !isCut(one, other) && !isCut(other, one));
  const most = Math.max(0, ...running.map((each) => reach(each).length));
  if (stage.witness) return verdictOfPair(stage.scene, stage.witness, most === 2);
  const leader = leaderOf(running);
  const reason = `${most} of ${members.length} members are connected, and a quorum is ${quorum}.`;
  const led = leader ? reach(leader).filter((other) => termOf(other) <= termOf(leader)) : [];
  if (leader && led.length >= quorum) return ['good', `${leader.name} is the leader`, reason];
  return most >= quorum ? ['warning', 'No leader yet', reason] : ['failing', 'No quorum', reason];
}

/** @param {SceneMember} member */
function describe({ scene, silent, exitCode }) {
  if (scene) return `is ${scene.role === 'leader' ? 'the' : 'a'} ${scene.role} in term ${scene.term}`;
  if (exitCode !== undefined) return ENDINGS[exitCode] ?? `has failed, with exit code ${exitCode}`;
  return silent ? 'runs, but does not answer' : 'is starting';
}

/** What a process has not sent before. @template {{number: number}} T @param {Stage} stage @param {string} key
 * @param {T[]} items */
function unseen({ seen }, key, items) {
  const last = seen.get(key) ?? 0;
  seen.set(key, items.at(-1)?.number ?? last);
  return items.filter(({ number }) => number > last);
}

/** @param {Stage} stage @param {SceneMember} member */
function record(stage, member) {
  const { film, events } = stage;
  const { name, pid, scene, last } = member;
  change(film, name, stage.scene.at, { ...last, ...scene, role: roleOf(member) });
  if (!scene) return;
  const { at, electionIn, electionTimeout, actors } = scene;
  append(film.timers, name, { at, until: at + (electionIn ?? 0), timeout: electionTimeout });
  for (const { age, to, kind } of unseen(stage, `messages ${pid}`, scene.messages)) {
    const target = stage.scene.members.find((each) => each.name === to) ?? member;
    const flight = Math.max(FLIGHT_MILLIS_MIN, ...faultsOf(member, target).map((link) => link?.delayMillis ?? 0));
    const isLost = !target.scene || isCut(member, target);
    film.messages.push({ at: at - age, arrives: at - age + flight, from: name, to, kind, isLost });
  }
  for (const event of unseen(stage, `events ${pid}`, actors.events)) {
    events.push({ at: at - (actors.at - event.at), who: name, text: event.text, tone: EVENT_TONES[event.kind] });
  }
}

/** @param {Stage} stage */
function noteClaim(stage) {
  const last = stage.witness?.claimant;
  stage.witness = witnessOf(stage.witness, stage.scene);
  const claimant = stage.witness?.claimant;
  if (last && last !== claimant) note(stage, last, 'has made the other a voter again', 'good');
  if (claimant && last !== claimant) note(stage, claimant, 'has won the claim at the witness', 'warning');
}

/** @param {Stage | undefined} before is used up @param {Scene} scene @returns {Stage} */
export function advance(before, scene) {
  const stage = { film: empty(), events: [], seen: new Map(), ...before, scene, skew: scene.at - Date.now() };
  const { at, members } = scene;
  members.forEach((member, i) => {
    record(stage, member);
    const [text, last] = [describe(member), before?.scene.members[i]];
    if (!last || text !== describe(last)) note(stage, member.name, text, toneOf(roleOf(member)));
  });
  noteClaim(stage);
  const { film, events } = stage;
  film.cuts = members.flatMap((from) => members.filter((to) => isCut(from, to))
    .map((to) => ({ at: 0, until: Infinity, from: from.name, to: to.name })));
  [film.messages, events].forEach((all) => all.sort((one, other) => one.at - other.at));
  [film.messages, ...film.states.values(), ...film.timers.values()]
    .forEach((all) => all.splice(0, all.findLastIndex((each) => each.at < at - KEPT_MILLIS)));
  events.splice(0, events.length - EVENTS_MAX);
  return stage;
}

/** @param {Stage} stage @param {string} who @param {string} text @param {string} tone */
export function note({ events, skew }, who, text, tone) {
  events.push({ at: Date.now() + skew, who, text, tone });
}
