package dev.akkad.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Slow;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDamagedException;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.level.LogScan;
import dev.akkad.store.level.SyncedLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.iq80.leveldb.impl.InternalKey;
import org.iq80.leveldb.impl.ValueType;
import org.iq80.leveldb.impl.VersionEdit;
import org.iq80.leveldb.util.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Where the drivers, left to themselves, lose data or refuse healthy data. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
final class DriverFaultsTest {
    private static final int REVISIONS = 20;

    @TempDir
    Path root;

    private OpenDirectory open(LevelDriver driver) throws IOException {
        return new OpenDirectory(root, Fixtures.settings(driver));
    }

    /** All in tables, with nothing left for the driver to do. */
    private void fill(LevelDriver driver) throws IOException {
        try (OpenDirectory open = open(driver)) {
            open.put(REVISIONS, 10_000);
            open.store.defragmentAll();
        }
    }

    private void assertWhole(LevelDriver driver) throws IOException {
        try (OpenDirectory open = open(driver)) {
            assertThat(open.revisions()).isEqualTo(REVISIONS);
        }
    }

    private Path store() {
        return root.resolve("member/tables-0");
    }

    private List<Path> files(String part) throws IOException {
        return Directories.list(store()).stream()
                .filter(file -> file.getFileName().toString().contains(part))
                .toList();
    }

    private Path manifest() throws IOException {
        return store().resolve(Files.readString(store().resolve("CURRENT")).strip());
    }

    @BothDrivers
    void tablesThatWereNotTrimmedAreHealthy(LevelDriver driver) throws IOException {
        fill(LevelDriver.NATIVE);
        for (Path table : files(".sst")) {
            Files.write(table, new byte[5000], StandardOpenOption.APPEND);
        }
        assertWhole(driver);
    }

    @BothDrivers
    void anEditOfTheManifestMayBeTornAtAnyByte(LevelDriver driver) throws IOException {
        fill(driver);
        for (int bytes = 1; bytes < 12; bytes++) {
            byte[] begun = Arrays.copyOf(Files.readAllBytes(manifest()), bytes);
            Files.write(manifest(), Arrays.copyOf(begun, bytes % 2 == 0 ? bytes : 4096), StandardOpenOption.APPEND);
            assertWhole(driver);
        }
    }

    @BothDrivers
    void anEditThatWasLostAfterItsLogWasDeletedIsDamage(LevelDriver driver) throws IOException {
        byte[] before;
        try (OpenDirectory open = open(driver)) {
            before = Files.readAllBytes(manifest());
            open.put(1, 100);
            open.store.defragmentAll();
            open.put(1, 100);
        }
        Files.write(manifest(), before);
        assertThatThrownBy(() -> open(driver)).isInstanceOf(LevelDamagedException.class);
    }

    /** As after a kill between the start of a log and the next edit of the manifest. */
    @BothDrivers
    void aNewLogIsNumberedAboveAllThatAreThere(LevelDriver driver) throws IOException {
        fill(driver);
        Files.createFile(store().resolve("000900.log"));
        assertWhole(driver);
        assertThat(files(".log")).singleElement().matches(log -> log.compareTo(store().resolve("000900.log")) > 0);
    }

    @BothDrivers
    void aBlockThatRotsAfterTheStartIsNotServed(LevelDriver driver) throws IOException {
        fill(driver);
        try (OpenDirectory open = open(driver)) {
            for (Path table : files(".sst")) {
                try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
                    file.seek(file.length() / 2 + 2000);
                    file.writeLong(0);
                }
            }
            assertThatThrownBy(open::revisions)
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("Corruption");
        }
    }

    @Test
    void whatTheJavaDriverCompactedIsReadByTheNativeOne() throws IOException {
        fill(LevelDriver.JAVA);
        assertWhole(LevelDriver.NATIVE);
    }

    @Test
    void namesDoNotDependOnTheLocale() throws IOException {
        Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("fa-IR"));
        try {
            fill(LevelDriver.JAVA);
            assertWhole(LevelDriver.NATIVE);
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
    }

    @BothDrivers
    void deletedTablesTakeNoSpace(LevelDriver driver) throws IOException {
        try (OpenDirectory open = open(driver)) {
            open.put(100, 10_000);
            open.store.defragmentAll();
            List<String> held = new ArrayList<>(Files.readAllLines(Path.of("/proc/self/maps")));
            for (Path descriptor : Directories.list(Path.of("/proc/self/fd"))) {
                try {
                    held.add(Files.readSymbolicLink(descriptor).toString());
                } catch (NoSuchFileException e) {
                    // The descriptor of the listing itself.
                }
            }
            assertThat(held.stream().filter(file -> file.contains(root.toString())))
                    .isNotEmpty()
                    .noneMatch(file -> file.endsWith(".sst (deleted)"));
        }
    }

    /** Months of created and deleted tables: larger than the heap of the process that opens it. */
    @BothDrivers
    void aLongManifestNeedsNoMemory(LevelDriver driver) throws Exception {
        fill(driver);
        List<byte[]> edits = new ArrayList<>();
        try (LogScan scan = new LogScan(manifest(), 0)) {
            for (ByteArrayOutputStream edit = new ByteArrayOutputStream(); scan.next(edit); edit.reset()) {
                edits.add(edit.toByteArray());
            }
        }
        try (SyncedLog log = new SyncedLog(manifest().toFile(), 1)) {
            InternalKey key = new InternalKey(Slices.allocate(1000), 1, ValueType.VALUE);
            for (long table = 1000; table <= 21_000; table++) {
                VersionEdit edit = new VersionEdit();
                edit.deleteFile(6, table - 1);
                if (table < 21_000) {
                    edit.addFile(6, table, 1, key, key);
                }
                log.addRecord(edit.encode(), false);
            }
            edits.forEach(edit -> log.addRecord(Slices.wrappedBuffer(edit), false));
        }

        assertThat(countInProcess(driver, "")).isEqualTo(REVISIONS + " revisions");
        assertThat(Files.size(manifest())).isLessThan(10_000);
    }

    @Test
    void aPathMayHoldEmoji() throws Exception {
        assertThat(countInProcess(LevelDriver.AUTO, "emoji")).isEqualTo("0 revisions");
    }

    private String countInProcess(LevelDriver driver, String variant) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                Fixtures.java("-Xmx32m", Counter.class.getName(), root.toString(), driver.name(), variant));
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(process.waitFor()).isZero();
        return said;
    }

    static final class Counter {
        private Counter() {}

        public static void main(String[] arguments) throws IOException {
            Path path = Path.of(arguments[0], arguments[2].replace("emoji", Character.toString(0x1F5C4)));
            try (OpenDirectory open = new OpenDirectory(path, Fixtures.settings(LevelDriver.valueOf(arguments[1])))) {
                System.out.println(open.revisions() + " revisions");
            }
        }
    }
}
