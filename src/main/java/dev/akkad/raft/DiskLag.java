package dev.akkad.raft;

import dev.akkad.base.Defect;

/**
 * Notices that a leader's disk holds the cluster up: a majority of the voters, this leader not among them, has held an
 * entry for an election time-out, and it is still not written here. The others commit then, while this leader cannot
 * apply what is committed, nor answer for it.
 *
 * <p>It compares with the others because a slow disk alone is no reason to go: where all are as slow, whoever came next
 * would have to go as well. So the leader has, beyond the election time-out, as long as the majority took, within
 * limits: the others may have been away for hours. And where they cannot commit without it, nobody could do better.
 */
final class DiskLag {
    private static final long NOT_YET = -1;

    private final Core core;
    private final Replication replication;
    // The last write that was under way when the one watched before had ended, and the end of the log then.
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
        return isHeld && now - heldTick >= patience && !Defect.HANGING_DISK_LEADS.isOn();
    }
}
