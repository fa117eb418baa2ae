package dev.akkad.raft;

/** Why this member did not grant a vote or pre-vote, with the values that decided it. */
public sealed interface VoteRefusal {
    /** The request is for a term before this member's {@code currentTerm}. */
    record StaleTerm(long currentTerm) implements VoteRefusal {}

    /** This member is the leader, or follows {@code leader} (thesis 4.2.3). */
    record LeaderKnown(long leader) implements VoteRefusal {}

    /** This member's vote in that term went to {@code votedFor}. */
    record AlreadyVoted(long votedFor) implements VoteRefusal {}

    /** The candidate's log is less up to date than this member's (paper 5.4.1). */
    record LogBehind(long candidateLastTerm, long candidateLastIndex, long lastTerm, long lastIndex)
            implements VoteRefusal {}
}
