package dev.akkad.store.journal;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.store.BothDrivers;
import dev.akkad.store.Fixtures;
import dev.akkad.store.format1.Format1Journal;
import dev.akkad.store.journal.JournalLog.Record;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDriver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whatever happens to the files, a journal is complete or it does not open. */
@Slow
final class JournalDamageTest {
    private static final int RECORDS = 4;

    @TempDir
    Path temp;

    private static List<Record> records() {
        List<Record> records = new ArrayList<>();
        for (int i = 1; i <= RECORDS; i++) {
            records.add(new Record(i, i, Bytes.utf8("acknowledged " + i)));
        }
        return records;
    }

    /** Each record an append of its own. */
    private Path journal(String name, LevelDriver driver) throws IOException {
        Path root = Files.createDirectory(temp.resolve(name));
        try (LevelJournal journal = Journals.open(root, driver)) {
            for (Record record : records()) {
                journal.append(List.of(record), 0);
            }
        }
        return root;
    }

    private static List<Record> replay(Path root, LevelDriver driver) throws IOException {
        try (LevelJournal journal = Journals.open(root, driver)) {
            return JournalLogContract.replayAll(journal);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    @Group.Units
    void noFlippedByteOfTheLogShortensTheJournal(LevelDriver driver) throws IOException {
        assertThat(flipEveryByte(journal("journal", driver), driver)).isGreaterThan(200);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    @Group.Units
    void noFlippedByteOfAFormat1TableShortensTheJournal(LevelDriver driver) throws IOException {
        Path root = Files.createDirectory(temp.resolve("journal"));
        Format1Journal.write(root, driver, records(), 1, 1);
        Format1Journal.migrate(root);
        assertThat(flipEveryByte(root, driver)).isGreaterThan(200);
    }

    /** Returns the number of flips that were detected; the others did no harm. */
    private int flipEveryByte(Path root, LevelDriver driver) throws IOException {
        int noticed = 0;
        List<Path> files = new ArrayList<>(Directories.list(
                Fixtures.segments(root.resolve("journal")).firstEntry().getValue()));
        files.add(root.resolve("journal.mark"));
        for (Path file : files) {
            String name = file.getFileName().toString();
            if (name.startsWith("LOG") || name.equals("LOCK")) {
                continue;
            }
            byte[] bytes = Files.readAllBytes(file);
            int end = Math.min(bytes.length, used(bytes) + 8);
            for (int at = 0; at < end; at++) {
                noticed += flip(root, root.relativize(file), at, driver) ? 1 : 0;
            }
        }
        return noticed;
    }

    private static int used(byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private boolean flip(Path root, Path file, int at, LevelDriver driver) throws IOException {
        Path copy = temp.resolve("copy-" + file.getFileName() + "-" + at);
        Fixtures.copy(root, copy);
        byte[] bytes = Files.readAllBytes(copy.resolve(file));
        bytes[at] ^= (byte) (1 << (at % 8));
        Files.write(copy.resolve(file), bytes);
        try {
            assertThat(replay(copy, driver)).as("%s byte %d", file, at).isEqualTo(records());
            return false;
        } catch (IOException e) {
            return true;
        } finally {
            Directories.delete(copy);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void lostLastBatchIsNoticed(LevelDriver driver) throws IOException {
        Path root = journal("journal", driver);
        Path log = Fixtures.newestLog(root.resolve("journal"));
        byte[] bytes = Files.readAllBytes(log);
        Arrays.fill(bytes, used(bytes) - 20, bytes.length, (byte) 0);
        Files.write(log, bytes);
        assertThatThrownBy(() -> replay(root, driver))
                .isInstanceOf(JournalDamagedException.class)
                .hasMessageContaining("ends at record 3, but record 4 was acknowledged");
    }

    @BothDrivers
    void unacknowledgedTornWriteIsNoDamage(LevelDriver driver) throws IOException {
        assertTornWriteIsDropped(driver, new byte[20_000]);
    }

    /** The value is the log of a journal that is further on, so LevelDB's sequence numbers in it do follow. */
    @BothDrivers
    void tornWriteThatHoldsALevelDbLogIsNoDamage(LevelDriver driver) throws IOException {
        Path other = Files.createDirectory(temp.resolve("other"));
        try (LevelJournal journal = Journals.open(other, driver)) {
            for (long sequence = 1; sequence <= RECORDS + 1; sequence++) {
                journal.append(JournalLogContract.records(sequence, sequence), 0);
            }
        }
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.writeBytes(new byte[8192]);
        value.writeBytes(Files.readAllBytes(Fixtures.newestLog(other.resolve("journal"))));
        assertTornWriteIsDropped(driver, value.toByteArray());
    }

    private void assertTornWriteIsDropped(LevelDriver driver, byte[] payload) throws IOException {
        Path root = Files.createDirectory(temp.resolve("journal"));
        byte[] mark;
        int whole;
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(), 0);
            mark = Files.readAllBytes(root.resolve("journal.mark"));
            whole = used(Files.readAllBytes(Fixtures.newestLog(root.resolve("journal"))));
            journal.append(List.of(new Record(RECORDS + 1, 9, Bytes.wrap(payload))), 0);
        }
        Path log = Fixtures.newestLog(root.resolve("journal"));
        byte[] bytes = Files.readAllBytes(log);
        // The first page never reached the disk again, those after it did.
        Arrays.fill(bytes, whole, 4096, (byte) 0);
        Files.write(log, bytes);
        Files.write(root.resolve("journal.mark"), mark);
        try (LevelJournal journal = Journals.open(root, driver)) {
            assertThat(JournalLogContract.replayAll(journal)).isEqualTo(records());
            journal.append(JournalLogContract.records(RECORDS + 1, RECORDS + 1), 0);
        }
        assertThat(replay(root, driver))
                .startsWith(records().toArray(Record[]::new))
                .hasSize(RECORDS + 1);
    }

    /** A power cut has brought back the mark file of the segment's beginning, so it proves nothing. */
    @BothDrivers
    void damageBeforeALaterWriteIsNoticedWithoutTheMarkFile(LevelDriver driver) throws IOException {
        Path root = journal("journal", driver);
        Journals.forgetUnsyncedMarks(root, 0, 0);
        assertThat(JournalVerification.of(root.resolve("journal"), root.resolve("journal.mark"))
                        .mark()
                        .last())
                .isEqualTo(RECORDS);
        Path log = Fixtures.newestLog(root.resolve("journal"));
        byte[] bytes = Files.readAllBytes(log);
        for (int write = 0; write < RECORDS - 1; write++) {
            byte[] damaged = bytes.clone();
            damaged[write * bytes.length / RECORDS + 50] ^= 1;
            Files.write(log, damaged);
            assertThatThrownBy(() -> replay(root, driver))
                    .isInstanceOf(JournalDamagedException.class)
                    .hasMessageContaining("damaged LevelDB log");
        }
    }

    @BothDrivers
    void noLostSegmentShortensTheJournal(LevelDriver driver) throws IOException {
        Path root = Files.createDirectory(temp.resolve("journal"));
        try (LevelJournal journal = Journals.open(root, driver)) {
            Journals.fillSegments(journal, 3);
        }
        Record second = replay(root, driver).get(1);
        Record first = replay(root, driver).get(0);
        Journals.forgetUnsyncedMarks(
                root,
                2,
                ChainedRecord.of(second, ChainedRecord.of(first, 0).checksum()).checksum());
        for (Path segment : Fixtures.segments(root.resolve("journal")).values()) {
            Path log = Directories.list(segment).stream()
                    .filter(file -> file.toString().endsWith(".log"))
                    .findAny()
                    .orElseThrow();
            for (Path lost : List.of(segment, log)) {
                Path away = Files.move(lost, temp.resolve("away"));
                assertThatThrownBy(() -> replay(root, driver))
                        .as("without %s", lost)
                        .isInstanceOf(JournalDamagedException.class)
                        .hasMessageContaining("is missing");
                Files.move(away, lost);
            }
        }
        assertThat(replay(root, driver)).hasSize(3);
    }

    @BothDrivers
    void newerSegmentsUnderAnOlderCopyAreNamed(LevelDriver driver) throws IOException {
        Path root = journal("journal", driver);
        Path backup = temp.resolve("backup");
        Fixtures.copy(root, backup);
        try (LevelJournal journal = Journals.open(root, driver)) {
            Journals.fillSegments(journal, 2);
        }
        Directories.delete(root.resolve("journal/1"));
        Fixtures.copy(backup.resolve("journal/1"), root.resolve("journal/1"));
        Files.copy(backup.resolve("journal.mark"), root.resolve("journal.mark"), REPLACE_EXISTING);

        assertThatThrownBy(() -> replay(root, driver))
                .isInstanceOf(JournalDamagedException.class)
                .hasMessageContaining("segments [2, 3] are newer than journal.mark");
        Directories.delete(root.resolve("journal/2"));
        Directories.delete(root.resolve("journal/3"));
        assertThat(replay(root, driver)).isEqualTo(records());
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void imageTakenWhileTheJournalIsOpenIsWhole(LevelDriver driver) throws IOException {
        Path root = Files.createDirectory(temp.resolve("journal"));
        Path image = temp.resolve("image");
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(), 0);
            // Only the segment in use: the next one may still be opening.
            Fixtures.copy(root.resolve("journal/1"), image.resolve("journal/1"));
            Files.copy(root.resolve("journal.mark"), image.resolve("journal.mark"));
        }
        assertThat(replay(image, driver)).isEqualTo(records());
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void removedDatabaseIsNoticed(LevelDriver driver) throws IOException {
        Path root = journal("journal", driver);
        Directories.delete(root.resolve("journal"));
        assertThatThrownBy(() -> replay(root, driver)).isInstanceOf(JournalDamagedException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void tornMarkFileIsForgivenOnlyBesideRecords(LevelDriver driver) throws IOException {
        Path root = journal("journal", driver);
        Path mark = root.resolve("journal.mark");
        Files.write(mark, new byte[JournalMark.BYTES]);
        assertThatCode(() -> replay(root, driver)).doesNotThrowAnyException();
        assertThat(JournalMark.read(mark)).as("written again").isNotNull();
        Files.write(mark, new byte[0]);
        assertThatCode(() -> replay(root, driver)).doesNotThrowAnyException();
        Files.write(mark, new byte[JournalMark.BYTES]);
        Directories.delete(root.resolve("journal"));
        assertThatThrownBy(() -> replay(root, driver)).isInstanceOf(JournalDamagedException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void missingMarkFileBesideRecordsIsDamage(LevelDriver driver) throws IOException {
        Path root = journal("journal", driver);
        Files.delete(root.resolve("journal.mark"));
        assertThatThrownBy(() -> replay(root, driver))
                .isInstanceOf(JournalDamagedException.class)
                .hasMessageContaining("journal.mark is missing");
    }

    @BothDrivers
    void olderMarkAfterPowerLossIsNoDamage(LevelDriver driver) throws IOException {
        Path root = Files.createDirectory(temp.resolve("journal"));
        byte[] old;
        try (LevelJournal journal = Journals.open(root, driver)) {
            journal.append(records(), 0);
            old = Files.readAllBytes(root.resolve("journal.mark"));
            journal.append(List.of(new Record(RECORDS + 1, 0, Bytes.EMPTY)), 2);
        }
        Files.write(root.resolve("journal.mark"), old);
        assertThat(replay(root, driver)).hasSize(RECORDS - 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void journalOfAnotherHistoryIsNoticed(LevelDriver driver) throws IOException {
        Path root = journal("journal", driver);
        Path other = Files.createDirectory(temp.resolve("other"));
        try (LevelJournal journal = Journals.open(other, driver)) {
            journal.append(JournalLogContract.records(1, RECORDS), 0);
        }
        Directories.delete(root.resolve("journal"));
        Fixtures.copy(other.resolve("journal"), root.resolve("journal"));
        assertThatThrownBy(() -> replay(root, driver))
                .isInstanceOf(JournalDamagedException.class)
                .hasMessageContaining("not the one that was acknowledged");
    }
}
