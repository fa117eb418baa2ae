// What the playground says of a pair with a witness.
/** @import { Scene } from './model.js' */

/** @typedef {{changeIndex: number, claimant?: string}} Witness the claim for the current pairing, if there is one */

/**
 * The latest that any member has known, because the owner of a claim may be down, and the other behind.
 * @param {Witness | undefined} before
 * @param {Scene} scene
 * @returns {Witness | undefined} undefined unless the members are a pair
 */
export function witnessOf(before, { members }) {
  let known = before;
  for (const { name, scene } of members) {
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
  const leaders = members.filter(({ scene }) => scene?.role === 'leader').map(({ name }) => name);
  if (claimant) {
    return leaders.includes(claimant)
      ? ['warning', 'One copy', `${claimant} has taken over, and is a quorum by itself until the other has rejoined.`]
      : ['failing', 'Waiting', `${claimant} owns the claim, and may have writes that the other lacks. Only it can go on.`];
  }
  if (areConnected) {
    if (leaders.length === 0) return ['warning', 'No leader yet', 'Both members are connected, and a quorum is 2.'];
    return states.every((state) => state === 'healthy')
      ? ['good', 'Healthy', `${leaders[0]} is the leader, and either member may fail.`]
      : ['warning', 'No failover', 'A member could not take over now. Its console says why.'];
  }
  return states.includes('waiting')
    ? ['failing', 'Waiting', 'A member cannot take over, and waits for the other. Its console says why.']
    : ['failing', 'No quorum', 'A write needs both members, until one of them wins the claim at the witness.'];
}
