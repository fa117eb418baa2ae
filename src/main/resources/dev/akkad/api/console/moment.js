// Makes one state of the cluster out of reports that its members wrote at slightly different times.
/** @import { Frame, Member } from './model.js' */
/** @import { State } from './film.js' */

/** @typedef {Omit<State, 'at'> & {name: string, voter: boolean}} Position */

const ROUND_MILLIS_MAX = 2500;
const TERMS_KEPT = 12;

/** @param {Member} member @returns {Position} */
function position({ name, voter, fresh, report }) {
  const { role = 'unknown', term = 0, commit = 0, last = 0, terms = [] } = report ?? {};
  return { name, voter, role: fresh ? role : 'unknown', isKnown: Boolean(report), term, commit, last, terms };
}

/**
 * Reports of one round still differ by milliseconds. Raft's invariants resolve that: a leader has every entry of its
 * term that a follower has, is the first to know of a commit, and commits only what a majority has.
 * @param {Position} leader
 * @param {Position[]} all are changed
 */
function reconcile(leader, all) {
  const group = all.filter(({ role, term }) => role !== 'unknown' && term === leader.term);
  const withItsEntries = group.filter(({ terms }) => terms.at(-1) === leader.term);
  const missing = Math.max(0, ...withItsEntries.map(({ last }) => last - leader.last));
  leader.terms = [...leader.terms, ...Array(Math.min(TERMS_KEPT, missing)).fill(leader.term)];
  leader.terms = leader.terms.slice(-TERMS_KEPT);
  leader.last += missing;

  const ends = all.filter(({ voter }) => voter).map(({ role, last }) => (role === 'unknown' ? leader.last : last));
  const onMajority = ends.sort((one, other) => other - one)[Math.floor(ends.length / 2)] ?? leader.last;
  leader.commit = Math.min(onMajority, Math.max(...group.map(({ commit }) => commit)));
  for (const member of group) member.commit = Math.min(member.commit, leader.commit);
}

/**
 * The peers' reports in a frame answer the request that followed the frame before, so the serving member's own report
 * is taken from there.
 * @param {Frame} frame
 * @param {Frame | undefined} before
 * @param {string} self
 */
export function momentOf(frame, before, self) {
  const round = before && frame.at - before.at <= ROUND_MILLIS_MAX ? before : frame;
  const own = round.members.find(({ name }) => name === self);
  const all = frame.members.map((member) => position(own && member.name === self ? own : member));
  all.filter(({ role }) => role === 'leader').forEach((leader) => reconcile(leader, all));
  return all;
}
