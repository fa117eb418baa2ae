package dev.akkad.store.journal;

import static dev.akkad.store.journal.JournalLogContract.records;
import static dev.akkad.store.journal.JournalLogContract.replayAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.Bytes;
import dev.akkad.store.BothDrivers;
import dev.akkad.store.DataDir;
import dev.akkad.store.Fixtures;
import dev.akkad.store.NativeLevelDb;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.format1.Format1Journal;
import dev.akkad.store.journal.JournalLog.Record;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LevelJournalTest {
    private static final int MIB = 1024 * 1024;

    @TempDir
    Path root;

    private NavigableMap<Long, Path> segments() throws IOException {
        return Fixtures.segments(root.resolve("journal"));
    }

    private List<Record> replay(LevelDriver driver) throws IOException {
        try (LevelJournal journal = Journals.open(root, driver)) {
            return replayAll(journal);
        }
    }

    @BothDrivers
    void aCompactionDeletesTheSegmentsBelowItAndNoneHasATable(LevelDriver driver) throws IOException {
        try (LevelJournal journal = Journals.open(root, driver)) {
            Journals.fillSegments(journal, 6);
            journal.append(List.of(new Record(7, 0, Bytes.EMPTY)), 4);
            assertThat(replayAll(journal)).extracting(Record::sequence).containsExactly(5L, 6L, 7L);
        }
        assertThat(segments()).containsOnlyKeys(5L, 6L, 7L);
        assertThat(replay(driver)).hasSize(3);
        for (Path segment : segments().values()) {
            assertThat(segment).isDirectoryNotContaining("glob:**.{sst,ldb}");
        }
    }

    @BothDrivers
    void eitherDriverOpensASegmentOfTheOther(LevelDriver driver) throws IOException {
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(1, 3), 0);
        }
        List<Bytes> values = new ArrayList<>();
        try (DB db = Format1Journal.open(root.resolve("journal/1"), other(driver));
                DBIterator all = db.iterator()) {
            all.seek(new byte[] {1});
            all.forEachRemaining(entry -> values.add(Bytes.wrap(entry.getValue())));
        }
        assertThat(values).isEqualTo(records(1, 3).stream().map(Record::payload).toList());
        assertThat(replay(driver))
                .as("although the driver made a table of the log")
                .isEqualTo(records(1, 3));
    }

    private static LevelDriver other(LevelDriver driver) {
        return driver == LevelDriver.NATIVE ? LevelDriver.JAVA : NativeLevelDb.require();
    }

    @BothDrivers
    void aStartDeletesDroppedSegmentsUnread(LevelDriver driver) throws IOException {
        try (LevelJournal journal = Journals.open(root, driver)) {
            Journals.fillSegments(journal, 1);
            Journals.dropAll(journal);
        }
        Files.writeString(Files.createDirectory(root.resolve("journal/0")).resolve("000005.sst"), "damaged");
        Files.createDirectory(root.resolve("journal/1.tmp"));

        assertThat(replay(driver)).hasSize(1);
        assertThat(root.resolve("journal").toFile().list()).containsExactly("2");
    }

    @Test
    void restartsWithEitherDriverAddNoSegments() throws IOException {
        LevelDriver driver = LevelDriver.NATIVE;
        for (int start = 1; start <= 8; start++) {
            driver = other(driver);
            LevelSettings settings = LevelSettings.journal().withDriver(driver);
            try (LevelJournal journal = Journals.open(root, settings, Fixtures.endlessSpace(root))) {
                journal.append(records(start, start), 0);
                assertThat(replayAll(journal)).isEqualTo(records(1, start));
            }
            assertThat(replay(driver)).isEqualTo(records(1, start));
            assertThat(segments()).hasSize(1);
        }
    }

    @BothDrivers
    void aSegmentThatWasCarriedOverButNotDeletedCountsOnce(LevelDriver driver) throws IOException {
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(1, 1), 0);
        }
        Fixtures.copy(root.resolve("journal/1"), root.resolve("copy"));
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(2, 2), 0);
        }
        Files.move(root.resolve("copy"), root.resolve("journal/1"));

        assertThat(replay(driver)).isEqualTo(records(1, 2));
        assertThat(segments()).containsOnlyKeys(2L);
    }

    /** Its sync failed on a full disk, and the member went on with another record in the next segment. */
    @BothDrivers
    void aWriteThatFailedButArrivedIsReplaced(LevelDriver driver) throws IOException {
        byte[] mark;
        byte[] acknowledged;
        Path log;
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(1, 5), 0);
            log = Fixtures.newestLog(root.resolve("journal"));
            acknowledged = Files.readAllBytes(log);
            mark = Files.readAllBytes(root.resolve("journal.mark"));
            journal.append(List.of(new Record(6, 6, Bytes.utf8("failed"))), 3);
        }
        byte[] withFailed = Files.readAllBytes(log);
        Files.write(log, acknowledged);
        Files.write(root.resolve("journal.mark"), mark);
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(6, 7), 0);
        }
        Files.write(log, withFailed);

        assertThat(replay(driver)).isEqualTo(records(1, 7));
        List<Record> dumped = new ArrayList<>();
        HistoryReplay.all(Journals.verify(root), root.resolve("history"), dumped::add);
        assertThat(dumped).isEqualTo(records(1, 7));
    }

    @BothDrivers
    void aCrashWhileTheNextSegmentIsOpenedIsNoDamage(LevelDriver driver) throws IOException {
        try (LevelJournal journal = Journals.open(root, driver)) {
            Journals.fillSegments(journal, 1);
        }
        Path next = Files.createDirectory(root.resolve("journal/2"));
        Files.write(next.resolve("MANIFEST-000001"), new byte[100]);
        Files.write(next.resolve("000003.log"), new byte[100]);
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(2, 2), 0);
        }
        assertThat(replay(driver)).hasSize(2);
        assertThat(segments()).hasSize(2);
    }

    @BothDrivers
    void aFormat1JournalIsSegment0UntilItIsDropped(LevelDriver driver) throws IOException {
        Format1Journal.write(root, driver, records(1, 5000), 1000, 3000);
        assertThat(Journals.verify(root).mark().last()).isEqualTo(5000);
        assertThatThrownBy(() -> replay(driver)).hasMessageContaining("format 1");
        Format1Journal.migrate(root);

        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(5001, 5002), 0);
        }
        assertThat(replay(driver)).isEqualTo(records(3000, 5002));
        try (LevelJournal journal = Journals.open(root, driver)) {
            Journals.dropAll(journal);
        }
        assertThat(segments()).containsOnlyKeys(2L);
    }

    @Test
    void aJournalOpenedAgainRefusesItsFormerWriter() throws IOException {
        try (DataDir directory = DataDir.open(root, Fixtures.settings(LevelDriver.AUTO))) {
            directory.found(new Identity(1, 2, "a"));
            LevelJournal former = directory.openJournal();
            former.append(records(1, 2), 0);
            LevelJournal present = directory.openJournal();

            assertThatThrownBy(() -> former.append(records(3, 3), 0)).hasMessageEndingWith("is closed");
            present.append(records(3, 4), 0);
            assertThat(replayAll(present)).isEqualTo(records(1, 4));
        }
    }

    @BothDrivers
    void aNearlyFullDiskRefusesAppendsButNoStart(LevelDriver driver) throws IOException {
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(1, 1), 0);
        }
        AtomicLong usable = new AtomicLong(31L * MIB);
        SpaceGuard space =
                new SpaceGuard(usable::get, new SpaceGuard.Marks(64L * MIB, 32L * MIB, 0), root.resolve("reserve"));
        try (LevelJournal journal = Journals.open(root, Fixtures.small(driver), space)) {
            assertThatThrownBy(() -> journal.append(records(2, 2), 0)).isInstanceOf(NoSpaceException.class);
            assertThat(segments()).containsOnlyKeys(1L);
            usable.set(Long.MAX_VALUE / 2);
            journal.append(records(2, 2), 0);
        }
        assertThat(replay(driver)).isEqualTo(records(1, 2));
    }

    /** The disk fills up between the append's own check and the opening. */
    @BothDrivers
    void noSpaceForTheNextSegmentCanBeRetried(LevelDriver driver) throws IOException {
        Thread writer = Thread.currentThread();
        AtomicBoolean isFull = new AtomicBoolean(true);
        SpaceGuard space = new SpaceGuard(
                () -> isFull.get() && !writer.equals(Thread.currentThread()) ? 1 : Long.MAX_VALUE / 2,
                new SpaceGuard.Marks(MIB, MIB, 0),
                root.resolve("reserve"));
        try (LevelJournal journal = Journals.open(root, Fixtures.small(driver), space)) {
            assertThatThrownBy(() -> journal.append(records(1, 1), 0)).isInstanceOf(NoSpaceException.class);
            assertThat(Directories.list(root.resolve("journal"))).isEmpty();
            isFull.set(false);
            journal.append(records(1, 1), 0);
        }
        assertThat(replay(driver)).isEqualTo(records(1, 1));
    }
}
