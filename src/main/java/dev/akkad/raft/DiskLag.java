package dev.akkad.raft;

/**
 * Detects that the leader's disk is stalling the cluster: a majority of the voters, not counting the leader, has held
 * an entry for an election timeout, and the leader has still not written it. Such entries commit, but the leader can
 * neither apply them nor answer its clients.
 *
 * <p>A slow disk alone is no reason to step down, because the successor might be just as slow. So on top of the
 * election timeout the leader gets as long as the majority took (capped, because the followers may have been down for
 * hours). A leader without whose disk nothing could commit stays: no other member could do better.
 */
final class DiskLag {
    private static final long NOT_YET = -1;

    private final Core core;
    private final Replication replication;
    // The watched write (the newest one when the previously watched one finished), and the last log index at that time.
    private long watchedSequence;
    private long watchedIndex;
    private long begunTick;
    private long heldTick = NOT_YET;

    DiskLag(Core core, Replication replication) {
        this.core = core;
        this.replication = replication;
    }

    /** @return whether another member should lead; call once a tick */
    boolean isTooLong() {
        long now = core.ticks();
        if (core.durability.persisted() >= watchedSequence) {
            watchedSequence = core.durability.sequence();
            watchedIndex = core.log.lastIndex();
            begunTick = now;
            heldTick = NOT_YET;
        }
        if (core.durability.persisted() == watchedSequence) {
            return false;
        }
        boolean isHeld = replication.isHeldByOthers(watchedIndex);
        if (heldTick == NOT_YET && isHeld) {
            heldTick = now;
        }
        long patience = core.settings.electionTicks() + Math.min(heldTick - begunTick, core.settings.slowTicksMax());
        return isHeld && now - heldTick >= patience;
    }
}
