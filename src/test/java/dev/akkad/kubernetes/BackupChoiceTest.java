package dev.akkad.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.backup.Name;
import dev.akkad.backup.Origin;
import dev.akkad.backup.Repository;
import dev.akkad.backup.storage.DirectoryStorage;
import dev.akkad.lineage.Lineage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupChoiceTest {
    private static final long OURS = 0x11;
    private static final long OTHER = 0x22;
    private static final Order AUTOMATIC = new Order(1, "a-0", Order.Source.BACKUP, true, 0, 0);
    private static final Order OPERATORS = new Order(1, "a-0", Order.Source.BACKUP, false, 0, 0);

    private final ClusterState state = new ClusterState(Map.of());

    @TempDir
    Path directory;

    private Repository repository() {
        return new Repository(new DirectoryStorage(directory));
    }

    private void store(long generation, long history, long revision) throws IOException {
        repository()
                .create(
                        Name.snapshot(generation, revision, Instant.parse("2026-01-05T10:00:00Z")),
                        new Origin(1, Lineage.of(history, 0))
                                .header()
                                .setRevision(revision)
                                .build(),
                        out -> {});
    }

    private void sawRevisions(long... revisions) {
        Instant time = Instant.EPOCH;
        for (long revision : revisions) {
            time = time.plus(ClusterState.SAMPLE_INTERVAL);
            state.recordServing(OURS, revision, Map.of(), time);
        }
    }

    @Test
    void theClustersOwnHistoryIsRestoredPastEveryRevisionThatAClientMayHaveSeen() throws IOException {
        store(1, OURS, 100);
        store(2, OTHER, 5_000);
        sawRevisions(90, 120);

        assertThat(BackupChoice.of(repository(), AUTOMATIC, state))
                .isEqualTo(new BackupChoice(1, 100, 4_900 + BackupChoice.BUMP));
    }

    @Test
    void anotherHistoryNeedsAnOperator() throws IOException {
        store(1, OTHER, 100);
        sawRevisions(90);

        assertThatThrownBy(() -> BackupChoice.of(repository(), AUTOMATIC, state))
                .hasMessageContaining("holds nothing of this cluster's history 11");
        assertThat(BackupChoice.of(repository(), OPERATORS, state).revision()).isEqualTo(100);
    }

    @Test
    void aStaleBackupNeedsAnOperator() throws IOException {
        store(1, OURS, 100);
        sawRevisions(101, 3_000_000_000L);

        assertThatThrownBy(() -> BackupChoice.of(repository(), AUTOMATIC, state))
                .hasMessage("the backup ends with revision 100, and the cluster had reached 3000000000");
        assertThat(BackupChoice.of(repository(), OPERATORS, state).bump()).isGreaterThan(3_000_000_000L);
    }
}
