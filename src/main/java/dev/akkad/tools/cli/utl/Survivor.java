package dev.akkad.tools.cli.utl;

import dev.akkad.machine.lineage.Position;
import dev.akkad.store.OfflineStore;
import dev.akkad.store.directory.DataDirLockedException;
import dev.akkad.tools.backup.StoredData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What a stopped member has in its store and its journal, all of which a forcing keeps. */
record Survivor(Position stored) {
    static final String OF_A_PAIR = """
        This member belongs to a pair. If it serves when you start it as usual, nothing is lost, and you are done.
        If it waits, the other member may have gone on alone, so start that one if its disk has survived.
        Otherwise go on as below, which loses whatever the other member wrote after the revision that you keep.\
        """;

    private static final String FORCE = "Start it with force-new-cluster: true.";
    private static final String RECOVER = "Move the member's data directory away, start it, and recover.";

    static Survivor read(Job job, Path directory) throws IOException {
        try (OfflineStore offline = job.whenUnlocked(() -> new OfflineStore(directory))) {
            Optional<String> missing = Rescue.of(offline).missing();
            if (missing.isPresent()) {
                throw new IOException(
                        "the member cannot be forced: " + missing.get() + "; akkadutl snapshot save saves the rest");
            }
            return new Survivor(StoredData.positionOf(offline.storeWithoutValues()));
        } catch (DataDirLockedException e) {
            throw new IOException("the member is running; stop it first", e);
        }
    }

    String comparedWith(Position backup) {
        String verdict = switch (stored.relationTo(backup)) {
            case SAME -> "The member has all that the backup has. " + FORCE;
            case DESCENDED -> "The member has more. " + FORCE;
            case BEHIND -> "The backup has more. " + RECOVER;
            case DIVERGED, UNRELATED, UNKNOWN ->
                "They are not known to be of one history, so you must choose. The member: "
                        + stored.lineage().sentence() + " The backup: "
                        + backup.lineage().sentence();
        };
        return "The member has revision %d, and the backup has revision %d.%n%s"
                .formatted(stored.revision(), backup.revision(), verdict);
    }
}
