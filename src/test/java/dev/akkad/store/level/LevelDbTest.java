package dev.akkad.store.level;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Slow;
import dev.akkad.Tier;
import dev.akkad.store.Fixtures;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Slow
final class LevelDbTest {
    private static final int KEYS = 500;
    private static final int VALUE_BYTES = 1_000;
    private static final int VERSIONS = 30;
    private static final int READERS = 2;

    @TempDir
    Path root;

    /** A compaction removes tables that a read may be about to open. */
    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    @Timeout(value = 120, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tier.Faults
    void keysAreReadWhileTheirTablesAreReplaced(LevelDriver driver) throws Exception {
        try (LevelDb db = LevelDb.open(root, Fixtures.small(driver))) {
            writeAll(db, 1);
            AtomicBoolean over = new AtomicBoolean();
            ExecutorService readers = Executors.newFixedThreadPool(READERS);
            List<Future<Long>> reads = new ArrayList<>();
            for (int i = 0; i < READERS; i++) {
                reads.add(readers.submit(() -> readUntil(db, over)));
            }
            try {
                for (int version = 2; version <= VERSIONS; version++) {
                    writeAll(db, version);
                    db.compact(key(0), key(KEYS), () -> 0);
                }
            } finally {
                over.set(true);
                readers.shutdown();
            }
            for (Future<Long> read : reads) {
                assertThat(read.get()).isPositive();
            }
        }
    }

    /** As ours do, each batch holds the first key and the last: see {@link RewriteBrake}. */
    @Test
    @Tier.Faults
    void aRewriteEndsHoweverFastOthersWrite() throws Exception {
        int batchesMax = 1000;
        try (LevelDb db = LevelDb.open(root, LevelSettings.store().withDriver(LevelDriver.NATIVE))) {
            int batches = 0;
            while (batches < 20) {
                writeFirstAndLast(db, ++batches);
            }
            FutureTask<Void> rewrite = new FutureTask<>(() -> {
                db.compact(key(0), key(batchesMax), () -> Long.MAX_VALUE);
                return null;
            });
            new Thread(rewrite).start();
            while (!rewrite.isDone() && batches < batchesMax) {
                writeFirstAndLast(db, ++batches);
            }
            rewrite.get();

            assertThat(batches).as("MiB written until the rewrite ended").isLessThan(batchesMax);
        }
    }

    private static void writeFirstAndLast(LevelDb db, int last) throws IOException {
        db.write(false, batch -> batch.put(key(0), new byte[1]).put(key(last), new byte[1 << 20]));
    }

    /** LevelDB has no limit for a value, and a block is never shorter than one. */
    @Test
    void aDirectoryWithALongValueOpensAgain() throws IOException {
        byte[] value = new byte[65 << 20];
        value[value.length - 1] = 7;
        try (LevelDb db = LevelDb.open(root, Fixtures.small(LevelDriver.NATIVE))) {
            db.write(true, batch -> batch.put(key(1), value));
            db.compact(key(0), key(KEYS), () -> 0);
        }

        try (LevelDb db = LevelDb.open(root, Fixtures.small(LevelDriver.NATIVE))) {
            assertThat(db.get(key(1))).isEqualTo(value);
        }
        Path table = tables().get(0);
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
            file.seek(file.length() / 2);
            file.write(1);
        }
        assertThatThrownBy(() -> LevelDb.open(root, Fixtures.small(LevelDriver.NATIVE)))
                .isInstanceOf(LevelDamagedException.class);
    }

    private List<Path> tables() throws IOException {
        try (Stream<Path> files = Files.list(root)) {
            return files.filter(
                            file -> Files.isRegularFile(file) && file.toString().matches(".*\\.(sst|ldb)"))
                    .toList();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "JAVA"})
    void absentAndDeletedKeysAreNotFound(LevelDriver driver) throws IOException {
        try (LevelDb db = LevelDb.open(root, Fixtures.small(driver))) {
            writeAll(db, 1);
            db.write(false, batch -> batch.delete(key(7)));
            assertThat(db.get(key(7))).isNull();
            assertThat(version(db, 8)).isEqualTo(1);
            assertThat(db.get(key(KEYS))).isNull();
            db.compact(key(0), key(KEYS), () -> 0);
            assertThat(db.get(key(7))).isNull();
            assertThat(version(db, 8)).isEqualTo(1);
            assertThat(db.get(new byte[0])).isNull();
        }
    }

    private static void writeAll(LevelDb db, int version) throws IOException {
        for (int i = 0; i < KEYS; i++) {
            byte[] value = ByteBuffer.allocate(VALUE_BYTES).putInt(version).array();
            byte[] key = key(i);
            db.write(false, batch -> batch.put(key, value));
        }
    }

    /** Each key's version only grows, and no read fails. */
    private static long readUntil(LevelDb db, AtomicBoolean over) throws IOException {
        int[] seen = new int[KEYS];
        long reads = 0;
        while (!over.get()) {
            int i = (int) (reads++ * 31 % KEYS);
            int version = version(db, i);
            assertThat(version).isGreaterThanOrEqualTo(Math.max(1, seen[i]));
            seen[i] = version;
        }
        return reads;
    }

    private static int version(LevelDb db, int i) throws IOException {
        byte[] value = db.get(key(i));
        return value == null ? -1 : ByteBuffer.wrap(value).getInt();
    }

    private static byte[] key(int i) {
        return ByteBuffer.allocate(4).putInt(i).array();
    }
}
