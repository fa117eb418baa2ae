package dev.akkad.tools.kubernetes;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import dev.akkad.tools.backup.Points;
import java.time.Instant;
import java.util.List;

/** Values for the tests of the pure rules. */
final class Examples {
    static final long OURS = 0x11;
    static final long OTHER = 0x22;
    static final Instant NOW = Instant.parse("2027-01-05T10:00:00Z");

    private Examples() {}

    static Position at(long history, long revision) {
        return new Position(0, Lineage.of(history, 0), revision);
    }

    static DataDirectory data(String directory, Position position) {
        return new DataDirectory(directory, 0, 7, "", position, 0, NOW);
    }

    static BackupView backup(Position position) {
        return new BackupView(List.of(new Points.End(1, position, NOW)), "");
    }

    static Pod pod(String name, String uid, Pod.Phase phase) {
        return new Pod(name, uid, phase, false, false, false);
    }

    /** An operator's. */
    static Bootstrap bootstrap(String founder, Bootstrap.Source source) {
        return new Bootstrap(50, founder, source, false, 0, 0, DataDirectory.IN_PLACE, false, false);
    }
}
