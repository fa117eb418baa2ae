package dev.akkad.tools.kubernetes;

import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.lineage.Relation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * One data directory of a volume.
 *
 * @param name is {@link #IN_PLACE} for the one that the member starts on
 * @param member 0 = unknown
 * @param host of its member's peer URL; empty = unknown
 * @param position of its store; the revision is 0 if that was not read
 * @param unstored commands that only its journal has, each of which makes at most one revision
 * @param time when it was last written
 */
record DataDirectory(
        String name, long incarnation, long member, String host, Position position, long unstored, Instant time) {
    static final String IN_PLACE = "data";

    boolean isInPlace() {
        return name.equals(IN_PLACE);
    }

    /** 0 = unknown. */
    long history() {
        return position.lineage().id();
    }

    boolean hasHistory() {
        return position.lineage().hasId();
    }

    boolean isRead() {
        return position.revision() > 0;
    }

    /** As after a copy into another namespace. A longer form of one name is the same host. */
    boolean isFromElsewhereThan(String own) {
        return !host.isEmpty() && !(host + ".").startsWith(own + ".") && !own.startsWith(host + ".");
    }

    /** It assumes that each command in its journal has made a revision. */
    Relation relationTo(Position other) {
        return Position.of(position.lineage(), position.revision() + unstored).relationTo(other);
    }

    String describe() {
        return isRead()
                ? "revision %d%s of history %x, %s"
                        .formatted(
                                position.revision(),
                                unstored == 0 ? "" : " (up to " + unstored + " more in its journal)",
                                history(),
                                time.truncatedTo(ChronoUnit.SECONDS))
                : "data that were not read, " + time.truncatedTo(ChronoUnit.SECONDS);
    }
}
