package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.store.journal.JournalLog.Record;
import dev.akkad.store.journal.JournalLogContract;
import dev.akkad.store.journal.Journals;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What a power loss leaves of a write under way: everything synced before, and of the rest any blocks, in any
 * combination. Whatever the combination, what was acknowledged is there, the write is there whole or not at all, and
 * the database goes on.
 *
 * <p>A write is seen as two copies of the directory, before it began and after it was synced. The blocks in which they
 * differ are those that the disk may or may not have.
 */
@Slow
final class PowerLossTest {
    private static final int BLOCK_BYTES = 4096;
    private static final int WRITES = 12;
    private static final int SUBSETS = 10;
    private static final int PAYLOAD_BYTES_MAX = 60_000;
    private static final StoreScript SCRIPT = new StoreScript(50_000, 2_500);
    /** The open table is not sealed, nor the catalog rewritten: {@code PowerCutIT} has those. */
    private static final TableSettings TABLES = TableSettings.STANDARD.withoutSync();

    @TempDir
    Path temp;

    private final Random random = new Random(20);

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    @Group.Units
    void journalKeepsWhatWasAcknowledged(LevelDriver driver) throws IOException {
        LevelSettings settings = LevelSettings.journal().withDriver(driver);
        List<Record> records = new ArrayList<>();
        List<Path> copies = new ArrayList<>();
        Path live = Files.createDirectory(temp.resolve("live"));
        try (LevelJournal journal = Journals.open(live, settings, Fixtures.endlessSpace(temp))) {
            for (int i = 1; i <= WRITES + 1; i++) {
                Record record = new Record(i, i, payload());
                journal.append(List.of(record), 0);
                records.add(record);
                // Not the next segment: another thread is creating it.
                Path copy = temp.resolve("copy-" + i);
                Fixtures.copy(live.resolve("journal/1"), copy.resolve("journal/1"));
                Files.copy(live.resolve("journal.mark"), copy.resolve("journal.mark"));
                copies.add(copy);
            }
        }
        for (int i = 0; i < WRITES; i++) {
            for (int subset = 0; subset < SUBSETS; subset++) {
                Path survivor = survivor(copies.get(i), copies.get(i + 1), ".log");
                checkJournal(survivor, settings, records, i + 1);
                Directories.delete(survivor);
            }
        }
    }

    private void checkJournal(Path survivor, LevelSettings settings, List<Record> records, int acknowledged)
            throws IOException {
        Record next;
        int found;
        try (LevelJournal journal = Journals.open(survivor, settings, Fixtures.endlessSpace(temp))) {
            List<Record> replayed = JournalLogContract.replayAll(journal);
            found = replayed.size();
            assertThat(found).isBetween(acknowledged, acknowledged + 1);
            assertThat(replayed).isEqualTo(records.subList(0, found));
            next = new Record(found + 1, found + 1, payload());
            journal.append(List.of(next), 0);
        }
        try (LevelJournal journal = Journals.open(survivor, settings, Fixtures.endlessSpace(temp))) {
            List<Record> replayed = JournalLogContract.replayAll(journal);
            assertThat(replayed).hasSize(found + 1).endsWith(next);
        }
    }

    /** The tables are synced before the catalog is written, and the catalog before its mark. */
    @Test
    void storeIsAnExactPrefix() throws IOException {
        List<Path> copies = new ArrayList<>();
        Path live = temp.resolve("live");
        Tables.create(live);
        try (Tables tables = Tables.open(live, TABLES);
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(temp))) {
            copies.add(copy(live, copies.size()));
            for (int i = 1; i <= WRITES; i++) {
                SCRIPT.write(store, 1);
                copies.add(copy(live, copies.size()));
            }
        }
        for (int i = 0; i < WRITES; i++) {
            Path after = copies.get(i + 1);
            for (int subset = 0; subset < SUBSETS / 2; subset++) {
                checkStore(survivor(copies.get(i), after, ".sst"), i);

                Path survivor = temp.resolve("survivor");
                Fixtures.copy(after, survivor);
                byte[] catalog = Files.readAllBytes(copies.get(i).resolve("catalog"));
                Files.write(survivor.resolve("catalog"), catalog);
                mix(after.resolve("catalog"), survivor.resolve("catalog"));
                try (OutputStream out = Files.newOutputStream(survivor.resolve("catalog"), StandardOpenOption.WRITE)) {
                    out.write(catalog);
                }
                checkStore(survivor, i);
            }
        }
    }

    private void checkStore(Path survivor, long durable) throws IOException {
        long found;
        try (Tables tables = Tables.open(survivor, TABLES);
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(temp))) {
            found = SCRIPT.check(store);
            assertThat(found).isBetween(durable, durable + 1);
            SCRIPT.write(store, 1);
        }
        try (Tables tables = Tables.open(survivor, TABLES);
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(temp))) {
            assertThat(SCRIPT.check(store)).isEqualTo(found + 1);
        }
        Directories.delete(survivor);
    }

    private Bytes payload() {
        byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 100 : PAYLOAD_BYTES_MAX)];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    private Path copy(Path live, int number) throws IOException {
        Path copy = temp.resolve("copy-" + number);
        Fixtures.copy(live, copy);
        return copy;
    }

    /** Keeps about half of the blocks that the write changed. The mark is written after the sync, so it is lost. */
    private Path survivor(Path before, Path after, String suffix) throws IOException {
        Path survivor = temp.resolve("survivor");
        Fixtures.copy(before, survivor);
        int changed = 0;
        for (Path file : files(after)) {
            String name = file.getFileName().toString();
            if (name.endsWith(suffix)) {
                changed += mix(file, survivor.resolve(after.relativize(file).toString()));
            }
        }
        assertThat(changed).as("blocks that the write changed").isPositive();
        return survivor;
    }

    private int mix(Path after, Path survivor) throws IOException {
        byte[] old = Files.exists(survivor) ? Files.readAllBytes(survivor) : new byte[0];
        byte[] written = Files.readAllBytes(after);
        byte[] mixed = Arrays.copyOf(old, Math.max(old.length, written.length));
        int changed = 0;
        int end = 0;
        for (int at = 0; at < mixed.length; at += BLOCK_BYTES) {
            byte[] block = Arrays.copyOf(slice(written, at), BLOCK_BYTES);
            boolean differs = !Arrays.equals(block, Arrays.copyOf(slice(old, at), BLOCK_BYTES));
            changed += differs ? 1 : 0;
            if (differs && random.nextBoolean()) {
                System.arraycopy(block, 0, mixed, at, Math.min(BLOCK_BYTES, mixed.length - at));
                end = Math.min(at + BLOCK_BYTES, mixed.length);
            }
        }
        // The length is one more thing that may or may not have arrived, but blocks that did are inside.
        int shortest = Math.max(old.length, end);
        int length = random.nextBoolean() ? mixed.length : shortest;
        Files.write(survivor, Arrays.copyOf(mixed, length));
        return changed;
    }

    private static byte[] slice(byte[] bytes, int from) {
        return Arrays.copyOfRange(bytes, Math.min(from, bytes.length), Math.min(from + BLOCK_BYTES, bytes.length));
    }

    private static List<Path> files(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : Directories.list(directory)) {
            if (Files.isDirectory(path)) {
                files.addAll(files(path));
            } else {
                files.add(path);
            }
        }
        return files;
    }
}
