package dev.akkad.store.journal;

import static dev.akkad.store.journal.JournalLogContract.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.store.Fixtures;
import dev.akkad.store.format1.Format1Journal;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Journals that drop records, and what stays of them. */
final class JournalHistoryTest {
    @TempDir
    Path root;

    private Path history;
    private LevelDriver driver = LevelDriver.JAVA;

    @BeforeEach
    void nameDirectory() {
        history = root.resolve("history");
    }

    private LevelJournal open(boolean isKept) throws IOException {
        return Journals.open(root, driver, new JournalHistory(history, isKept));
    }

    /** One life of a member: two records that each end a segment, and one that drops both. */
    private void appendAndDrop(boolean isKept) throws IOException {
        try (LevelJournal journal = open(isKept)) {
            Journals.fillSegments(journal, 2);
            Journals.dropAll(journal);
        }
    }

    private List<Long> all() throws IOException {
        List<Long> sequences = new ArrayList<>();
        HistoryReplay.all(Journals.verify(root), history, record -> sequences.add(record.sequence()));
        return sequences;
    }

    private static List<Long> range(long from, long to) {
        return LongStream.rangeClosed(from, to).boxed().toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void everyRecordStaysInOrderThoughTheJournalDropsThem(LevelDriver chosen) throws IOException {
        driver = chosen;
        for (int life = 1; life <= 3; life++) {
            appendAndDrop(true);
            assertThat(all()).isEqualTo(range(1, life * 3L));
        }
        assertThat(Fixtures.segments(root.resolve("journal"))).hasSize(1);
        try (LevelJournal journal = open(true)) {
            assertThat(JournalLogContract.replayAll(journal))
                    .as("what a start reads")
                    .hasSize(1);
        }
    }

    @Test
    void aHistoryOnAnotherVolumeGetsCopies() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory), "a second volume");
        history = Files.createTempDirectory(memory, "akkad-history");
        try {
            appendAndDrop(true);
            assertThat(history.toFile().list()).containsExactlyInAnyOrder("1", "2");
            assertThat(root.resolve("journal").toFile().list()).containsExactly("3");
            assertThat(all()).isEqualTo(range(1, 3));
        } finally {
            Directories.delete(history);
        }
    }

    @Test
    void aCrashWhileASegmentIsCopiedToAnotherVolumeLosesAndRepeatsNothing() throws IOException {
        appendAndDrop(true);
        Fixtures.copy(history.resolve("1"), root.resolve("journal/1"));
        assertThat(all()).isEqualTo(range(1, 3));
        Files.move(history.resolve("2"), root.resolve("journal/2"));
        Files.writeString(Files.createDirectory(history.resolve("2.tmp")).resolve("000001.log"), "half");
        assertThat(all()).isEqualTo(range(1, 3));

        open(true).close();

        assertThat(history.toFile().list()).containsExactlyInAnyOrder("1", "2");
        assertThat(root.resolve("journal").toFile().list()).containsExactly("3");
        assertThat(all()).isEqualTo(range(1, 3));
    }

    @Test
    void aHistoryGoesOnWithoutTheFlagUntilItsFolderIsMovedAway() throws IOException {
        appendAndDrop(true);
        appendAndDrop(false);
        appendAndDrop(true);
        assertThat(all()).isEqualTo(range(1, 9));

        Files.move(history, root.resolve("archive"));
        appendAndDrop(false);
        assertThat(history).doesNotExist();
        assertThat(all()).isEqualTo(range(12, 12));
    }

    @Test
    void aHistoryEnabledLaterIsKeptFromThenOn() throws IOException {
        appendAndDrop(false);
        appendAndDrop(true);
        assertThat(all()).isEqualTo(range(3, 6));
    }

    @Test
    void aDamagedHistoryAffectsOnlyItsReader() throws IOException {
        appendAndDrop(true);
        Path log = Fixtures.newestLog(history);
        byte[] bytes = Files.readAllBytes(log);
        bytes[bytes.length / 2] ^= 1;
        Files.write(log, bytes);
        assertThatThrownBy(this::all).isInstanceOf(JournalDamagedException.class);

        appendAndDrop(true);
        Directories.delete(history.resolve("1"));
        Directories.delete(history.resolve("2"));
        assertThat(all()).as("without the oldest segments").isEqualTo(range(3, 6));
    }

    @Test
    void aHoleInTheHistoryIsNoticed() throws IOException {
        appendAndDrop(true);
        Directories.delete(history.resolve("2"));
        assertThatThrownBy(this::all)
                .isInstanceOf(JournalDamagedException.class)
                .hasMessageEndingWith("record 2 is missing");
    }

    @Test
    void aHistoryOfFormat1IsContinuedBySegments() throws IOException {
        Format1Journal.write(root, driver, records(1, 60), 30, 50);
        Format1Journal.writeHistory(root, records(1, 60), 1, 20);
        Format1Journal.writeHistory(root, records(1, 60), 15, 35);
        Files.write(history.resolve("0000000000000000030.part"), new byte[] {1, 2, 3});
        assertThat(all()).isEqualTo(range(1, 60));

        Format1Journal.migrate(root);
        appendAndDrop(true);

        assertThat(history.resolve("0")).isDirectory();
        assertThat(all()).isEqualTo(range(1, 63));
    }

    @Test
    void aDamagedFileOfFormat1IsNoticed() throws IOException {
        Format1Journal.write(root, driver, records(1, 60), 30, 50);
        Path file = Format1Journal.writeHistory(root, records(1, 60), 1, 29);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        for (byte[] damaged : List.of(bytes, Arrays.copyOf(bytes, 50))) {
            Files.write(file, damaged);
            assertThatThrownBy(this::all).isInstanceOf(JournalDamagedException.class);
        }
    }
}
