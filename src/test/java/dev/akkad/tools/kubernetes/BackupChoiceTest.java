package dev.akkad.tools.kubernetes;

import static dev.akkad.tools.kubernetes.Examples.NOW;
import static dev.akkad.tools.kubernetes.Examples.OTHER;
import static dev.akkad.tools.kubernetes.Examples.OURS;
import static dev.akkad.tools.kubernetes.Examples.at;
import static dev.akkad.tools.kubernetes.Examples.bootstrap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BackupChoiceTest {

    private static final Bootstrap AUTOMATIC = Bootstrap.automatic(1, "a-0", Bootstrap.Source.BACKUP);
    private static final Bootstrap OPERATORS = bootstrap("a-0", Bootstrap.Source.BACKUP);

    private final ClusterState state = new ClusterState(Map.of(), "uid");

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
            state.recordServing(at(OURS, revision), Map.of(), time);
        }
    }

    @Test
    void theClustersOwnHistoryIsRestoredPastEveryRevisionThatAClientMayHaveSeen() throws IOException {
        store(1, OURS, 100);
        store(2, OTHER, 5_000);
        state.completeBootstrap(OPERATORS, "seed", NOW);
        sawRevisions(90, 120);

        assertThat(BackupChoice.of(repository(), AUTOMATIC, state))
                .isEqualTo(new BackupChoice(1, 100, 4_900 + Lineage.REVISION_GAP));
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

    @ParameterizedTest
    @ValueSource(longs = {OURS, OTHER})
    void aGenerationWithNewerOrForeignDataNeedsAnOperator(long history) throws IOException {
        store(1, history, 5_000);
        store(2, OURS, 100);
        sawRevisions(90);

        assertThatThrownBy(() -> BackupChoice.of(repository(), AUTOMATIC, state))
                .hasMessageContaining("generation 1 has other data: revision 5000");
    }
}
