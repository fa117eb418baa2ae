package dev.akkad.store.level;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.base.Bytes;
import dev.akkad.store.NativeLevelDb;
import dev.akkad.store.format1.Format1Journal;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.impl.InternalKey;
import org.iq80.leveldb.impl.ValueType;
import org.iq80.leveldb.impl.VersionEdit;
import org.iq80.leveldb.util.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads databases that a driver wrote, as format 1 has them. */
final class LevelFilesTest {
    @TempDir
    Path root;

    private final Random random = new Random(1);
    private final SortedMap<Bytes, Bytes> written = new TreeMap<>();

    private void put(DB db, Bytes key, int length) {
        byte[] value = new byte[length];
        random.nextBytes(value);
        db.put(key.unsafeArray(), value);
        written.put(key, Bytes.wrap(value));
    }

    /** A closed database of one table, and an empty log. */
    private void writeTable(LevelDriver driver, int valueBytes) throws IOException {
        try (DB db = Format1Journal.open(root, driver)) {
            put(db, Bytes.of(1), 20);
            put(db, Bytes.of(2), valueBytes);
        }
        Format1Journal.open(root, driver).close();
    }

    private List<Map.Entry<Bytes, Bytes>> read() throws IOException {
        List<Map.Entry<Bytes, Bytes>> entries = new ArrayList<>();
        try (LevelCursor cursor = LevelFiles.verify(root).cursor()) {
            while (cursor.next()) {
                entries.add(Map.entry(Bytes.wrap(cursor.key()), Bytes.wrap(cursor.value())));
            }
        }
        return entries;
    }

    private void assertWhole() throws IOException {
        assertThat(read()).isEqualTo(List.copyOf(written.entrySet()));
    }

    private Path file(String part) throws IOException {
        List<Path> files = Directories.list(root).stream()
                .filter(file -> file.getFileName().toString().contains(part))
                .toList();
        assertThat(files).hasSize(1);
        return files.get(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void theNewestVersionOfEachKeyIsReadFromTablesAndLogs(LevelDriver driver) throws IOException {
        for (int life = 0; life < 3; life++) {
            try (DB db = Format1Journal.open(root, driver)) {
                for (int i = 0; i < 800; i++) {
                    Bytes key = Bytes.of(100 + random.nextInt(100), random.nextInt(8));
                    if (random.nextInt(4) == 0) {
                        db.delete(key.unsafeArray());
                        written.remove(key);
                    } else {
                        put(db, key, random.nextInt(100) == 0 ? 70_000 : random.nextInt(3) * 100);
                    }
                }
            }
            assertWhole();
        }
    }

    @Test
    @Group.Units
    void aValueMayBeLongerThanAnyBuffer() throws IOException {
        writeTable(NativeLevelDb.require(), 65 << 20);
        assertWhole();
        try (RandomAccessFile table = new RandomAccessFile(file(".sst").toFile(), "rw")) {
            table.seek(table.length() / 2);
            table.writeLong(0);
        }
        assertThatThrownBy(this::read).isExactlyInstanceOf(DamagedException.class);
    }

    @Test
    void anUntrimmedTableAndAnUnfinishedOneAreNoDamage() throws IOException {
        writeTable(NativeLevelDb.require(), 100);
        Files.write(file(".sst"), new byte[5000], APPEND);
        Files.write(root.resolve("999999.sst"), new byte[5000]);
        assertWhole();
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void aShortOrMissingTableIsDamage(LevelDriver driver) throws IOException {
        writeTable(driver, 100);
        Path table = file(".sst");
        for (int length : List.of(100, 10)) {
            Files.write(table, Arrays.copyOf(Files.readAllBytes(table), length));
            assertThatThrownBy(this::read).isExactlyInstanceOf(DamagedException.class);
        }
        Files.delete(table);
        assertThatThrownBy(() -> LevelFiles.verify(root))
                .isExactlyInstanceOf(DamagedException.class)
                .hasMessageEndingWith(table.getFileName() + " is missing");
    }

    /** Too many open files look the same. */
    @Test
    void aTableThatCannotBeOpenedIsNoDamage() throws IOException {
        writeTable(NativeLevelDb.require(), 100);
        Path table = file(".sst");
        Files.delete(table);
        Files.createDirectory(table);
        assertThatThrownBy(this::read).isInstanceOf(IOException.class).isNotInstanceOf(DamagedException.class);
    }

    @Test
    void noChangedByteChangesWhatIsRead() throws IOException {
        writeTable(NativeLevelDb.require(), 20);
        int harmless = 0;
        for (Path file : List.of(file("CURRENT"), file("MANIFEST"), file(".sst"))) {
            byte[] bytes = Files.readAllBytes(file);
            for (int at = 0; at < bytes.length; at++) {
                byte[] changed = bytes.clone();
                changed[at] ^= 4;
                Files.write(file, changed);
                try {
                    assertWhole();
                    harmless++;
                } catch (DamagedException e) {
                    assertThat(e).hasMessageContaining(root.toString()).hasMessageNotContaining("\n");
                }
            }
            Files.write(file, bytes);
        }
        assertThat(harmless)
                .as("the footer's padding, and the unused meta index")
                .isLessThan(60);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void anEditOfTheManifestMayBeTornAtAnyByte(LevelDriver driver) throws IOException {
        writeTable(driver, 100);
        byte[] manifest = Files.readAllBytes(file("MANIFEST"));
        for (int bytes = 1; bytes < 12; bytes++) {
            Files.write(file("MANIFEST"), manifest);
            Files.write(
                    file("MANIFEST"),
                    Arrays.copyOf(Arrays.copyOf(manifest, bytes), bytes % 2 == 0 ? bytes : 4096),
                    APPEND);
            assertWhole();
        }
    }

    @Test
    void aWriteAfterATornOrMissingLogIsDamage() throws IOException {
        writeTable(NativeLevelDb.require(), 100);
        Path first = Files.write(file(".log"), new byte[] {1, 2, 3});
        try (SyncedLog later = new SyncedLog(root.resolve("000110.log").toFile(), 110)) {
            assertWhole();
            later.addRecord(Slices.allocate(12), false); // an empty batch
        }
        assertThatThrownBy(this::read).hasMessageContaining("damaged LevelDB log");
        Files.delete(first);
        assertThatThrownBy(this::read).hasMessageContaining("damaged LevelDB log");
    }

    /** As after months of merges. */
    @Test
    void onlyTheLiveTablesOfALongManifestAreKept() throws IOException {
        Files.writeString(root.resolve("CURRENT"), "MANIFEST-000001\n");
        InternalKey key = new InternalKey(Slices.allocate(10), 1, ValueType.VALUE);
        try (SyncedLog log = new SyncedLog(root.resolve("MANIFEST-000001").toFile(), 1)) {
            for (long table = 2; table < 5000; table++) {
                VersionEdit edit = new VersionEdit();
                edit.deleteFile(6, table - 1);
                edit.addFile(6, table, 1, key, key);
                edit.setNextFileNumber(table + 1);
                log.addRecord(edit.encode(), false);
            }
        }
        assertThat(Manifest.read(root).tables()).hasSize(1);
    }
}
