package dev.akkad.member.state;

/**
 * Raft's positions as last published.
 *
 * @param leaderSinceMillis when the present leader was first seen, for the text of time-outs
 */
public record RaftView(
        long term, long leader, long committed, long leaderChanges, long leaderSinceMillis, boolean learner) {}
