package dev.akkad.member.consensus.state;

/**
 * Raft's positions as last published.
 *
 * @param leaderSinceMillis when the current leader was first seen; decides which timeout error clients get
 */
public record RaftView(
        long term, long leader, long committed, long leaderChanges, long leaderSinceMillis, boolean learner) {}
