package dev.akkad.member.consensus.witness;

import java.util.Set;

/**
 * Whose one id in a witness is.
 *
 * @param members some that have used it, by its first probe and its last claim
 */
public record WitnessId(long id, Marker marker, Set<Long> members, boolean isFenced) {}
