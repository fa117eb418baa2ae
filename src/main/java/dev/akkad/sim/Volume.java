package dev.akkad.sim;

import dev.akkad.store.memory.Disk;
import java.util.OptionalLong;

/** A data directory under autopilot: the member's files, its identity, and what {@code RebuildFiles} keeps. */
final class Volume {
    final Disk disk;
    /** 0 = none. */
    long memberId;

    boolean hasLog;
    boolean isMarked;
    boolean hasFilesAside;
    OptionalLong note = OptionalLong.empty();

    /** Whether a fault has changed its contents. Only the checks know this. */
    boolean isDamaged;
    /** Whether it was lost for a while. Only the checks know this. */
    boolean hasReturned;

    Volume(Disk disk) {
        this.disk = disk;
    }

    boolean hasData() {
        return hasLog && !isMarked;
    }

    boolean isSound() {
        return hasData() && !isDamaged;
    }

    OptionalLong lostId() {
        return note.isEmpty() && (isMarked || hasFilesAside) ? OptionalLong.of(memberId) : note;
    }
}
