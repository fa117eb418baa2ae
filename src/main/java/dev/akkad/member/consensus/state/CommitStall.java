package dev.akkad.member.consensus.state;

/**
 * Whether the leader has had entries to commit for a request timeout and has committed none. Heartbeats and reads can
 * work meanwhile, so no other health check shows it. An idle leader has nothing to commit, and a busy one makes
 * progress. Followers may lack those entries; they go by what the leader announces. Thread-safe.
 */
public final class CommitStall {
    private static final long NOT_WAITING = Long.MAX_VALUE;

    private final long timeoutMillis;
    private long committed;
    private long waitingSinceMillis = NOT_WAITING;
    /** The peer that last announced a stall of its own, 0 = none. */
    private long stalledPeer;

    public CommitStall(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    /** @param isWaiting whether this member leads and has entries beyond {@code commitIndex} */
    public synchronized void observe(boolean isWaiting, long commitIndex, long nowMillis) {
        if (!isWaiting) {
            waitingSinceMillis = NOT_WAITING;
        } else if (commitIndex != committed || waitingSinceMillis == NOT_WAITING) {
            waitingSinceMillis = nowMillis;
        }
        committed = commitIndex;
    }

    public synchronized void told(long peer, boolean isStalled) {
        if (isStalled || peer == stalledPeer) {
            stalledPeer = isStalled ? peer : 0;
        }
    }

    /** Whether this member is a stalled leader. */
    public synchronized boolean isOwn(long nowMillis) {
        return waitingSinceMillis <= nowMillis - timeoutMillis;
    }

    /** Whether this member or the {@code leader} that it follows is stalled. */
    public synchronized boolean isSeen(long leader, long nowMillis) {
        return isOwn(nowMillis) || (leader != 0 && leader == stalledPeer);
    }
}
