package dev.akkad.sim;

import dev.akkad.store.memory.Disk;
import java.util.OptionalLong;

/** A data directory under autopilot: the member's files, its identity, and what {@code RebuildFiles} keeps. */
final class Volume {
    /** Of a volume that is not tight. */
    static final long AMPLE_BYTES = 1L << 40;

    Disk disk;
    /** 0 = none. */
    long memberId;

    boolean hasLog;
    OptionalLong markedHistory = OptionalLong.empty();
    boolean hasFilesAside;
    boolean hasNote;
    long spareBytes = AMPLE_BYTES;
    /** Whether a fault has changed its contents. Only the checks know this. */
    boolean isDamaged;
    /** Whether it was lost for a while. Only the checks know this. */
    boolean hasReturned;
    /** Whether it is for a second founding, which no client uses and no check of the first observes. */
    boolean isOfOtherFounding;

    Volume(Disk disk) {
        this.disk = disk;
    }

    /** Leaves it without a member, and with {@code empty} for the next. */
    void clear(Disk empty) {
        disk = empty;
        memberId = 0;
        hasLog = false;
        markedHistory = OptionalLong.empty();
        isDamaged = false;
        hasReturned = false;
    }

    boolean hasData() {
        return hasLog && markedHistory.isEmpty();
    }

    boolean isSound() {
        return hasData() && !isDamaged;
    }
}
