package dev.akkad.raft;

import dev.akkad.raft.PeerProgress.State;

/**
 * The leader's replication state for one peer.
 *
 * <pre>
 *             acknowledged                      needs what was compacted
 *   PROBE ───────────────────► REPLICATE        PROBE ──────────► SNAPSHOT
 *         ◄───────────────────                        ◄──────────
 *          refused, unreachable                       failed, or no answer in time
 *                              REPLICATE ◄──── SNAPSHOT   acknowledged what entries follow
 * </pre>
 *
 * Invariant: {@code match < next}. At most one append is in flight in PROBE, a window in REPLICATE, none in SNAPSHOT.
 */
final class Progress {
    private State state = State.PROBE;
    private long match;
    private long next;
    private boolean paused;
    private final Inflights window;
    private long commitSent;
    private long announcedSent;
    private long confirmedRound;
    private long durableInRound;
    private long heardTick;
    private boolean isLoading;
    private long sentTick;
    private long giveUpTick = Long.MAX_VALUE;
    private long departsAt;
    private long leaveTick = Long.MAX_VALUE;

    Progress(long next, RaftSettings settings, long nowTicks) {
        this.next = next;
        this.window = new Inflights(settings.inflightAppendsMax(), settings.inflightBytesMax());
        // Grace period: the peer counts as active for one election timeout.
        this.heardTick = nowTicks;
    }

    State state() {
        return state;
    }

    long match() {
        return match;
    }

    long next() {
        return next;
    }

    boolean maySend() {
        return switch (state) {
            case PROBE -> !paused;
            case REPLICATE -> !window.isFull();
            case SNAPSHOT -> false;
        };
    }

    /** Records an append up to {@code last} with {@code bytes} of entries; pipelining assumes that it arrives. */
    void sent(long last, long bytes, long commit, long announced, long nowTicks) {
        sentTick = nowTicks;
        announcedSent = Math.min(announced, last);
        commitSent = Math.max(commitSent, Math.min(commit, last));
        if (last < next) {
            return;
        }
        if (state == State.REPLICATE) {
            window.add(last, bytes);
            next = last + 1;
        }
    }

    void pause() {
        paused = true;
    }

    /** Whether an empty append would tell the peer that an entry which it was sent is committed, or announced. */
    boolean isOwedNotice(long commit, long announced) {
        boolean hasNewCommit = commitSent < Math.min(commit, next - 1);
        boolean hasNewAnnouncement = Math.max(commit, announcedSent) < Math.min(announced, next - 1);
        return state == State.REPLICATE && (hasNewCommit || hasNewAnnouncement);
    }

    /** @return whether the match index advanced */
    boolean acknowledged(long index, long availableAfter) {
        boolean advanced = index > match;
        match = Math.max(match, index);
        next = Math.max(next, match + 1);
        window.freeThrough(index);
        if (state == State.PROBE || state == State.SNAPSHOT && match >= availableAfter) {
            state = State.REPLICATE;
            next = match + 1;
            window.clear();
            giveUpTick = Long.MAX_VALUE;
        }
        return advanced;
    }

    /** Whether a rejection is outdated by later progress. */
    boolean isStaleRefusal(long prevIndex) {
        return switch (state) {
            case PROBE -> prevIndex != next - 1;
            case REPLICATE -> prevIndex <= match;
            case SNAPSHOT -> true;
        };
    }

    void probe(long from) {
        state = State.PROBE;
        next = Math.max(match + 1, from);
        paused = false;
        window.clear();
        commitSent = Math.min(commitSent, match);
        giveUpTick = Long.MAX_VALUE;
    }

    void awaitSnapshot() {
        state = State.SNAPSHOT;
        window.clear();
        giveUpTick = Long.MAX_VALUE;
    }

    /** The snapshot was delivered; its acknowledgement is due by {@code giveUpTick}. */
    void snapshotLeft(long giveUpTick) {
        this.giveUpTick = giveUpTick;
    }

    /** Whether the acknowledgement of a snapshot is overdue. */
    boolean isOverdue(long nowTicks) {
        return nowTicks >= giveUpTick;
    }

    void heard(long nowTicks) {
        heardTick = nowTicks;
    }

    void loading(boolean isNow) {
        isLoading = isNow;
    }

    /** According to its last heartbeat response. */
    boolean isLoading() {
        return isLoading;
    }

    long heardTick() {
        return heardTick;
    }

    boolean isActive(long nowTicks, int electionTicks) {
        return nowTicks - heardTick < electionTicks;
    }

    /** Whether the last append is so old that unacknowledged ones may have been lost. */
    boolean isQuiet(long nowTicks, int heartbeatTicks) {
        return nowTicks - sentTick >= heartbeatTicks;
    }

    /** @param durable is 0 if the peer does not say */
    void confirmed(long round, long durable) {
        if (round >= confirmedRound) {
            confirmedRound = round;
            durableInRound = durable;
        }
    }

    /** The most that it can have committed by itself when that round began. Without its word, there is no limit. */
    long commitMaxBefore(long round) {
        return confirmedRound >= round && durableInRound > 0 ? durableInRound : Long.MAX_VALUE;
    }

    long confirmedRound() {
        return confirmedRound;
    }

    /** Index of the entry that removed this member, 0 = not removed. */
    long departsAt() {
        return departsAt;
    }

    void departAt(long index) {
        departsAt = index;
        leaveTick = Long.MAX_VALUE;
    }

    boolean isLeaving() {
        return leaveTick != Long.MAX_VALUE;
    }

    /** The removal is committed: keep replicating to this peer until {@code tick}, so that it learns of it. */
    void leaveAt(long tick) {
        leaveTick = tick;
    }

    boolean hasLeft(long nowTicks) {
        return nowTicks >= leaveTick;
    }
}
