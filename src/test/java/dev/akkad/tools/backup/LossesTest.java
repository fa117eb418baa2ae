package dev.akkad.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generation 1 has a snapshot of revision 1, and an object for each of the revisions 2 to 5. */
final class LossesTest {
    private static final Name SNAPSHOT = Name.snapshot(1, 1, Instant.EPOCH);

    @TempDir
    private Path root;

    private Repository repository;

    @BeforeEach
    void store() throws IOException {
        repository = new Repository(new DirectoryStorage(root));
        create(SNAPSHOT);
        for (long revision = 2; revision <= 5; revision++) {
            repository.append(
                    1,
                    new Origin(7, Lineage.UNKNOWN),
                    List.of(Change.newBuilder().setRevision(revision).build()));
        }
    }

    @Test
    void aHoleAmongTheChangesIsListed() throws IOException {
        delete(Name.changes(1, 3));

        assertThat(listed()).containsExactly("generation 1 lacks the changes of revisions 3 to 3");
    }

    @Test
    void aPinShowsThatTheLastChangesAreLost() throws IOException {
        repository.mark(SNAPSHOT.pin(5));
        assertThat(listed()).isEmpty();

        delete(Name.changes(1, 5));

        assertThat(listed()).containsExactly("the pinned revision 5 of generation 1 cannot be restored");
        assertThatThrownBy(() -> points(0).newest()).hasMessageContainingAll("reached revision 5", "--rev 4");
        assertThat(points(0).at(4).revision()).isEqualTo(4);
    }

    @Test
    void anEmptiedClusterIsNotChosenBecauseTheRealHistoryHasLostItsSnapshot() throws IOException {
        create(Name.snapshot(2, 1, Instant.ofEpochMilli(1)));
        delete(SNAPSHOT);

        assertThatThrownBy(() -> points(0).newest())
                .hasMessageContainingAll("generation 1 reached revision 5, and has no snapshot", "--generation");
        assertThat(points(2).newest().revision()).isOne();
    }

    @Test
    void aGenerationThatIsGoneIsALossUnlessRetentionDeletedIt() throws IOException {
        Name newest = Name.snapshot(2, 1, Instant.ofEpochMilli(1));
        for (Name name : repository.catalog().all()) {
            delete(name);
        }
        create(newest);

        assertThat(listed()).containsExactly("generation 1 is missing");
        assertThatThrownBy(() -> points(0).newest()).hasMessageContainingAll("generation 1 is missing", "--generation");

        repository.mark(newest.marker(Name.Kind.PRUNED, Instant.ofEpochMilli(2)));

        assertThat(listed()).isEmpty();
        assertThat(points(0).newest().snapshot()).isEqualTo(newest);
    }

    @Test
    void aStartAloneShowsHowFarAGenerationWas() throws IOException {
        repository.create(
                Name.start(2),
                new Origin(7, Lineage.UNKNOWN).header(),
                List.of(Change.newBuilder().setRevision(900).build()));
        create(Name.snapshot(3, 5, Instant.ofEpochMilli(1)));

        assertThatThrownBy(() -> points(0).newest()).hasMessageContaining("generation 2 reached revision 900");
        assertThat(points(0).highest()).isEqualTo(900);
    }

    private void create(Name snapshot) throws IOException {
        repository.create(
                snapshot, Header.newBuilder().setRevision(snapshot.revision()).build(), out -> {});
    }

    private void delete(Name name) throws IOException {
        repository.storage().delete(name.toString());
    }

    private Points points(long generation) throws IOException {
        return new Points(repository, repository.catalog(), generation);
    }

    private List<String> listed() throws IOException {
        return Spans.of(repository, repository.catalog(), new TestWorkspace(root))
                .damage();
    }
}
