package dev.akkad.ctl.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.ctl.backup.Name.Kind;
import dev.akkad.ctl.backup.storage.DirectoryStorage;
import dev.akkad.store.level.DamagedException;
import dev.akkad.wire.pb.backuppb.Change;
import dev.akkad.wire.pb.backuppb.Header;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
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
        repository.append(1, 7, changes);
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
        repository.append(1, 7, List.of(change(2, 10, 0)));

        assertThat(repository.append(1, 7, List.of(change(2, 11, 0), change(3, 12, 0))))
                .containsExactly(change(2, 10, 0));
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
        assertThat(points.newest().revision()).isEqualTo(4);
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
        repository.append(1, 7, List.of(change(2, 90, 0), change(3, 110, 0)));
        snapshot(1, 2, 100);
        repository.append(1, 7, List.of(change(4, 120, 0), change(5, 200, 150)));
        snapshot(1, 5, 300);
        repository.append(1, 7, List.of(change(8, 400, 0), change(9, 410, 0)));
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
