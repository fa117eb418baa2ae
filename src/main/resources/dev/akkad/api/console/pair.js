// What the playground says of a pair with a witness.
/** @import { Scene, SceneMember } from './model.js' */

/** @typedef {{changeIndex: number, claimant?: string}} Witness the claim for the current pairing, if there is one */

/** @param {SceneMember} member */
export const termOf = ({ scene }) => scene?.term ?? 0;

/** One that is paused or cut off still takes itself for the leader, but of an older term. @param {SceneMember[]} members */
export const leaderOf = (members) =>
  members.filter(({ scene }) => scene?.role === 'leader').sort((one, other) => termOf(other) - termOf(one)).at(0);

/**
 * The latest that any member has known, because the owner of a claim may be down, and the other behind.
 * @param {Witness | undefined} before
 * @param {Scene} scene
 * @returns {Witness | undefined} undefined unless the members are a pair
 */
export function witnessOf(before, { members }) {
  let known = before;
  for (const { name, last, scene = last } of members) {
    if (!scene?.pair || members.length !== 2) continue;
    const { changeIndex, claim } = scene.pair;
    if (!known || changeIndex > known.changeIndex || (claim && changeIndex === known.changeIndex)) {
      const other = members.find((each) => each.name !== name)?.name;
      known = { changeIndex, claimant: claim && (claim === 'won' ? name : other) };
    }
  }
  return known;
}

/**
 * @param {Scene} scene
 * @param {Witness} witness
 * @param {boolean} areConnected
 * @returns {[string, string, string]} tone, title, reason
 */
export function verdictOfPair({ members }, { claimant }, areConnected) {
  const states = members.map(({ scene }) => scene?.pair?.state);
  const leader = leaderOf(members)?.name;
  if (claimant) {
    return leader === claimant
      ? ['warning', 'One copy', `${claimant} has taken over, and is a quorum by itself until the other has rejoined.`]
      : ['failing', 'Waiting', `${claimant} owns the claim, and may have writes that the other lacks. Only it can go on.`];
  }
  if (areConnected) {
    if (!leader) return ['warning', 'No leader yet', 'Both members are connected, and a quorum is 2.'];
    return states.every((state) => state === 'healthy')
      ? ['good', 'Healthy', `${leader} is the leader, and either member may fail.`]
      : ['warning', 'No failover', 'A member could not take over now. Its console says why.'];
  }
  return states.includes('waiting')
    ? ['failing', 'Waiting', 'A member cannot take over, and waits for the other. Its console says why.']
    : ['failing', 'No quorum', 'A write needs both members, until one of them wins the claim at the witness.'];
}
