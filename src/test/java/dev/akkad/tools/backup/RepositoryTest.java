package dev.akkad.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepositoryTest {
    private static final Origin ORIGIN = new Origin(7, Lineage.UNKNOWN);

    @TempDir
    private Path root;

    private Repository repository;

    @BeforeEach
    void open() {
        repository = new Repository(new DirectoryStorage(root));
    }

    @Test
    void noFlippedBitAndNoTruncationYieldsOtherChanges() throws IOException {
        Name name = Name.changes(1, 2);
        List<Change> changes = List.of(change(2, 10, 0), change(3, 20, 0));
        repository.append(1, ORIGIN, changes);
        Path file = root.resolve(name.toString());
        byte[] intact = Files.readAllBytes(file);
        int harmless = 0;
        for (int bit = 0; bit < intact.length * 8; bit++) {
            byte[] flipped = intact.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(file, flipped, StandardOpenOption.WRITE);
            try {
                assertThat(repository.changes(name)).isEqualTo(changes);
                harmless++;
            } catch (DamagedException e) {
                assertThat(e).hasMessageStartingWith(name + " is damaged: ");
            }
        }
        assertThat(harmless).as("bits that only pad deflate's last byte").isLessThan(8);
        for (int length = 0; length < intact.length; length++) {
            Files.write(file, Arrays.copyOf(intact, length));
            assertThatThrownBy(() -> repository.changes(name)).isInstanceOf(DamagedException.class);
        }
    }

    @Test
    void anObjectIsPlainGzipAndCompressionResumesAfterRandomData() throws IOException {
        byte[] random = new byte[1 << 20];
        new Random(1).nextBytes(random);
        byte[] content = Arrays.copyOf(random, 20 << 20);
        Name name = Name.snapshot(1, 1, Instant.EPOCH);

        repository.create(name, Header.getDefaultInstance(), out -> out.write(content));

        Path file = root.resolve(name.toString());
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            assertThat(Arrays.mismatch(in.readAllBytes(), content)).isEqualTo(-1);
        }
        assertThat(Files.size(file)).isBetween(8L << 20, 10L << 20);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void aNewerFormatIsRefusedAndNotCalledDamaged() throws IOException {
        Header header = Header.newBuilder().setFormat(2).build();
        repository.storage().create(Name.start(1).toString(), out -> ObjectWriter.write(out, header, empty -> {}));

        assertThatThrownBy(() -> repository.header(Name.start(1)))
                .isNotInstanceOf(DamagedException.class)
                .hasMessageEndingWith("needs a newer release");
    }

    @Test
    void whoeverLosesANameGetsTheWinnersChanges() throws IOException {
        repository.append(1, ORIGIN, List.of(change(2, 10, 0)));

        Header winner = repository
                .append(1, ORIGIN, List.of(change(2, 11, 0), change(3, 12, 0)))
                .orElseThrow()
                .header();

        assertThat(List.of(winner.getRevision(), winner.getTime())).containsExactly(2L, 10L);
        assertThat(repository.changes(Name.changes(1, 2))).containsExactly(change(2, 10, 0));
    }

    @Test
    void foreignNamesAreNoPartOfTheBackup() {
        Name marker = Name.snapshot(3, 9, Instant.ofEpochMilli(5)).marker(Kind.VERIFIED, Instant.EPOCH);
        Map<String, Long> objects = Map.of(
                marker.toString(),
                0L,
                "1/start.gz",
                1L,
                "x/" + marker,
                1L,
                marker + "~",
                1L,
                "9".repeat(30) + "/start.gz",
                1L);

        assertThat(new Catalog(objects).all()).containsExactly(marker);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            99  | the backup begins
            100 | revision 2
            110 | revision 3
            119 | revision 3
            150 | revision 4
            151 | received the changes late after revision 4
            200 | revision 5
            299 | revision 5
            301 | has a gap after revision 5
            500 | revision 9
            501 | has no changes after revision 9
            600 | revision 4
            """)
    void aTimeIsResolvedOrRefused(long millis, String expected) throws IOException {
        Points points = new Points(repository, twoGenerations(), 0);

        if (expected.startsWith("revision")) {
            assertThat("revision " + points.at(Instant.ofEpochMilli(millis)).revision())
                    .isEqualTo(expected);
        } else {
            assertThatThrownBy(() -> points.at(Instant.ofEpochMilli(millis))).hasMessageContaining(expected);
        }
    }

    @Test
    void aRevisionOfTwoGenerationsNeedsAChoice() throws IOException {
        Catalog catalog = twoGenerations();
        Points points = new Points(repository, catalog, 0);

        assertThatThrownBy(() -> points.at(4)).hasMessageContaining("[1, 2]; choose with --generation");
        assertThat(new Points(repository, catalog, 1).at(4).snapshot().revision())
                .isEqualTo(2);
        assertThat(points.at(5).snapshot().generation()).isEqualTo(1);
        assertThatThrownBy(() -> points.at(10)).hasMessageContaining("not in the backup");
        assertThatThrownBy(points::newest)
                .hasMessageContainingAll(
                        "generation 1 ends with revision 9", "generation 2 ends with revision 4", "--generation");
        assertThat(new Points(repository, catalog, 2).newest().revision()).isEqualTo(4);
        assertThat(points.highest()).isEqualTo(9);
    }

    @ParameterizedTest
    @CsvSource({"1, began far behind", "1000, ''"})
    void aGenerationThatOvertookAnEarlierOneIsTheDefaultUnlessItBeganEmpty(long first, String question)
            throws IOException {
        snapshot(1, 1000, 100);
        snapshot(2, first, 200);
        snapshot(2, 2000, 300);
        Points points = new Points(repository, repository.catalog(), 0);

        if (question.isEmpty()) {
            assertThat(points.newest().revision()).isEqualTo(2000);
        } else {
            assertThatThrownBy(points::newest).hasMessageContaining(question);
        }
    }

    /** One stamp is days off. Revision r was written at minute r, so every answer above that is a later state. */
    @ParameterizedTest
    @CsvSource({"snapshot, -3", "snapshot, 3", "changes, -3", "changes, 3"})
    void aWrongStampNeverYieldsALaterRevision(String wrong, long days) throws IOException {
        long begin = Instant.now().minus(Duration.ofDays(1)).toEpochMilli();
        long minute = Duration.ofMinutes(1).toMillis();
        long error = Duration.ofDays(days).toMillis();
        snapshot(1, 1, begin + minute);
        for (int revision = 2; revision <= 9; revision++) {
            repository.append(
                    1,
                    ORIGIN,
                    List.of(change(
                            revision,
                            begin + revision * minute + (revision == 5 && wrong.equals("changes") ? error : 0),
                            0)));
        }
        snapshot(1, 6, begin + 6 * minute + (wrong.equals("snapshot") ? error : 0));
        Points points = new Points(repository, repository.catalog(), 0);

        List<Long> answered = new ArrayList<>();
        for (long revision = 1; revision < 9; revision++) {
            try {
                assertThat(points.at(Instant.ofEpochMilli(begin + revision * minute + 1))
                                .revision())
                        .isEqualTo(revision);
                answered.add(revision);
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("its clock was wrong");
            }
        }
        assertThat(answered).contains(1L, 2L, 3L, 6L, 7L, 8L);
    }

    @Test
    void aSnapshotThatWasStampedAheadHidesNoLaterChanges() throws IOException {
        snapshot(1, 1, 10_000);
        snapshot(1, 1, 900_000);
        repository.append(1, ORIGIN, List.of(change(2, 20_000, 0), change(3, 30_000, 0)));

        assertThat(new Points(repository, repository.catalog(), 0)
                        .at(Instant.ofEpochMilli(25_000))
                        .revision())
                .isEqualTo(2);
    }

    @Test
    void twoClustersThatTookTurnsNeedAChoice() throws IOException {
        for (int generation = 1; generation <= 3; generation++) {
            repository.create(
                    Name.snapshot(generation, 100 + generation, Instant.ofEpochMilli(generation)),
                    new Origin(7, Lineage.of(1 + generation % 2, 0)).header().build(),
                    out -> {});
        }
        Points points = new Points(repository, repository.catalog(), 0);

        assertThatThrownBy(points::newest).hasMessageContaining("taken turns");
        assertThatThrownBy(() -> points.at(Instant.ofEpochMilli(3))).hasMessageContaining("taken turns");
    }

    @Test
    void theChangesBeforeAnIdleSnapshotAreNoLoss() throws IOException {
        snapshot(1, 1, 100);
        repository.append(1, ORIGIN, List.of(change(2, 110, 0), change(3, 120, 0)));
        snapshot(1, 3, Duration.ofHours(1).toMillis());
        Catalog all = repository.catalog();
        Catalog part = all.from(all.all(Kind.SNAPSHOT).last());

        assertThat(Spans.ofPart(repository, part, new TestWorkspace(root)).damage())
                .isEmpty();
        assertThat(Spans.of(repository, part, new TestWorkspace(root)).damage())
                .singleElement()
                .asString()
                .contains("no snapshot from which to restore revisions 2 to 2");
    }

    @Test
    void spansEndAtGaps() throws IOException {
        Spans found = Spans.of(repository, twoGenerations(), new TestWorkspace(root));

        assertThat(found.spans())
                .map(span -> span.generation() + ": " + span.first() + "-" + span.last())
                .containsExactly("1: 2-5", "1: 9-9", "2: 4-4");
    }

    /** Revision 5 came late, 6 and 7 are lost, and then the cluster was restored. */
    private Catalog twoGenerations() throws IOException {
        repository.append(1, ORIGIN, List.of(change(2, 90, 0), change(3, 110, 0)));
        snapshot(1, 2, 100);
        repository.append(1, ORIGIN, List.of(change(4, 120, 0), change(5, 200, 150)));
        snapshot(1, 5, 300);
        repository.append(1, ORIGIN, List.of(change(8, 400, 0), change(9, 410, 0)));
        snapshot(1, 9, 500);
        snapshot(2, 4, 600);
        return repository.catalog();
    }

    private void snapshot(long generation, long revision, long millis) throws IOException {
        Header header =
                Header.newBuilder().setRevision(revision).setTime(millis).build();
        repository.create(Name.snapshot(generation, revision, Instant.ofEpochMilli(millis)), header, out -> {});
    }

    private static Change change(long revision, long millis, long lateSince) {
        return Change.newBuilder()
                .setRevision(revision)
                .setTime(millis)
                .setLateSince(lateSince)
                .build();
    }
}
