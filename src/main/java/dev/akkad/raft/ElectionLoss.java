package dev.akkad.raft;

/** Why this member's own election or pre-vote ended without a win. */
public sealed interface ElectionLoss {
    /** So many voters refused that the rest are no quorum. */
    record Refused() implements ElectionLoss {}

    /** The election timeout passed without a quorum; the member campaigns again. */
    record TimedOut() implements ElectionLoss {}

    /** A message arrived from {@code leader}, which leads {@code term}. */
    record OtherLeader(long leader, long term) implements ElectionLoss {}

    /** A message from {@code member}, not sent as a leader, carried the higher {@code term}. */
    record HigherTerm(long member, long term) implements ElectionLoss {}

    /** During its pre-vote this member granted its vote to {@code candidate}. */
    record VotedForOther(long candidate) implements ElectionLoss {}
}
