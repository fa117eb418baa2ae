package dev.akkad.sim.world;

import dev.akkad.store.directory.Supersession;
import dev.akkad.store.memory.Disk;
import java.util.Optional;
import java.util.OptionalLong;

/** A data directory under autopilot: the member's files, its identity, and what {@code RebuildFiles} keeps. */
public final class Volume {
    /** Of a volume that is not tight. */
    public static final long AMPLE_BYTES = 1L << 40;

    public Disk disk;
    /** 0 = none. */
    public long memberId;

    public boolean hasLog;
    OptionalLong markedHistory = OptionalLong.empty();
    public Optional<Supersession> supersession = Optional.empty();
    public boolean hasFilesAside;
    boolean hasNote;
    public long spareBytes = AMPLE_BYTES;
    /** Whether a fault has changed its contents. Only the checks know this. */
    public boolean isDamaged;
    /** Whether it was lost for a while. Only the checks know this. */
    public boolean hasReturned;
    /** Whether it is for a second founding, which no client uses and no check of the first observes. */
    public boolean isOfOtherFounding;

    public Volume(Disk disk) {
        this.disk = disk;
    }

    /** Leaves it without a member, and with {@code empty} for the next. */
    public void clear(Disk empty) {
        disk = empty;
        memberId = 0;
        hasLog = false;
        markedHistory = OptionalLong.empty();
        isDamaged = false;
        hasReturned = false;
    }

    public boolean hasData() {
        return hasLog && markedHistory.isEmpty();
    }

    public boolean isSound() {
        return hasData() && !isDamaged;
    }
}
