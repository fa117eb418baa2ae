package dev.akkad.member.witness;

import java.util.Set;

/**
 * Whose one id in a witness is.
 *
 * @param members some that have used it, by its first probe and its last claim
 */
public record WitnessId(long id, Marker marker, Set<Long> members, boolean isFenced) {}
