package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.TableSettings;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A volume that holds one data directory and nothing else, with the real marks and buffers. */
@ExtendWith(Quiet.class)
@Slow
@Group.Disk
final class OwnVolumeTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path root;

    private volatile long capacity = 500L * MIB;

    private static long bytes(File file) {
        File[] inside = file.listFiles();
        return inside == null
                ? file.length()
                : Stream.of(inside).mapToLong(OwnVolumeTest::bytes).sum();
    }

    private long usable() {
        return capacity - bytes(root.toFile()) - deletedButOpenBytes();
    }

    private long deletedButOpenBytes() {
        long bytes = 0;
        for (File descriptor : new File("/proc/self/fd").listFiles()) {
            try {
                String target = Files.readSymbolicLink(descriptor.toPath()).toString();
                bytes += target.contains(root.getFileName() + "/") && target.endsWith(".sst (deleted)")
                        ? descriptor.length()
                        : 0;
            } catch (IOException e) {
                // Closed meanwhile.
            }
        }
        return bytes;
    }

    private void leave(long bytes) throws IOException {
        Files.deleteIfExists(root.resolve("member/reserve"));
        capacity = bytes(root.toFile()) + bytes;
    }

    private OpenDirectory open(LevelDriver driver) throws IOException {
        return new OpenDirectory(
                root,
                new DataDir.Settings(
                                LevelSettings.journal(),
                                TableSettings.STANDARD,
                                SpaceGuard.Marks.DEFAULT,
                                this::usable,
                                false)
                        .withDriver(driver));
    }

    @BothDrivers
    void aVolumeFilledWithOwnDataStartsAndIsEmptiedAgain(LevelDriver driver) throws Exception {
        try (OpenDirectory open = open(driver)) {
            open.put(140, MIB);
        }
        leave(120L * MIB);
        try (OpenDirectory open = open(driver)) {
            assertThat(open.directory.space().low()).isTrue();
            assertThat(open.revisions()).isEqualTo(140);
            for (int main = 1; main <= 140; main += 2) {
                open.store.deleteRevision(new Revision(main, 0), false);
            }
            open.put(1, 1);
            assertThat(open.store.sizeInUseBytes() / MIB).isEqualTo(70);

            FutureTask<Void> reclaiming = new FutureTask<>(() -> {
                while (open.store.reclaim(0)) {
                    open.directory.space().refresh();
                }
                return null;
            });
            new Thread(reclaiming).start();
            long least = Long.MAX_VALUE;
            while (!reclaiming.isDone()) {
                least = Math.min(least, usable());
            }
            reclaiming.get();

            assertThat(least).as("rewritten in small steps").isGreaterThan(70L * MIB);
            assertThat(open.directory.space().refresh()).as("low").isFalse();
            assertThat(open.revisions()).isEqualTo(71);
        }
    }

    @Test
    void leftoversGoBeforeSpaceIsJudged() throws IOException {
        open(LevelDriver.AUTO).close();
        for (String name : List.of("tables-0/000777.sst", "incoming-5.part")) {
            try (RandomAccessFile file =
                    new RandomAccessFile(root.resolve("member/" + name).toFile(), "rw")) {
                file.setLength(capacity);
            }
        }
        try (OpenDirectory open = open(LevelDriver.AUTO)) {
            assertThat(open.directory.space().low()).isFalse();
        }
    }

    @Test
    void aBacklogIsWrittenInPiecesAsFarAsThereIsRoom() throws IOException {
        try (OpenDirectory open = open(LevelDriver.AUTO)) {
            for (int i = 0; i < 64; i++) {
                open.stage(MIB);
            }
            Queue<CheckpointStore.Sealed> backlog = new ArrayDeque<>(Stream.generate(open.store::seal)
                    .takeWhile(Objects::nonNull)
                    .toList());
            leave(80L * MIB);

            assertThatThrownBy(() -> write(open.store, backlog)).isInstanceOf(NoSpaceException.class);
            assertThat(open.store.durableIndex()).isBetween(1L, 63L);

            leave(200L * MIB);
            write(open.store, backlog);
            assertThat(open.store.pendingBytes()).isZero();
            assertThat(open.revisions()).isEqualTo(64);
        }
    }

    private static void write(TableStore store, Queue<CheckpointStore.Sealed> backlog) throws IOException {
        while (!backlog.isEmpty()) {
            store.write(backlog.element());
            backlog.remove();
        }
    }

    @Test
    void aWriteThatWaitsForSpaceMakesItLow() throws IOException {
        try (OpenDirectory open = open(LevelDriver.AUTO)) {
            leave(180L * MIB);
            assertThatThrownBy(() -> open.append(60 * MIB, 0)).isInstanceOf(NoSpaceException.class);
            assertThat(open.directory.space().refresh()).isTrue();
            leave(300L * MIB);
            assertThat(open.directory.space().refresh()).isFalse();
        }
    }

    @BothDrivers
    void theJournalGivesSpaceBackWithoutNeedingAny(LevelDriver driver) throws IOException {
        try (OpenDirectory open = open(driver)) {
            open.append(64 * MIB, 0);
            leave(33L * MIB);
            open.append(1, 1);
        }
        assertThat(usable()).isGreaterThan(90L * MIB);
    }

    @Test
    void aRewriteUnderAnOpenSnapshotStopsInTime() throws IOException {
        try (OpenDirectory open = open(LevelDriver.AUTO)) {
            open.put(120, MIB);
            for (int main = 1; main <= 120; main += 4) {
                open.store.deleteRevision(new Revision(main, 0), false);
            }
            open.put(1, 1);
            leave(70L * MIB);
            CheckpointStore.Snapshot snapshot = open.store.snapshot();
            assertThatThrownBy(open.store::defragmentAll).isInstanceOf(NoSpaceException.class);
            assertThat(usable()).isPositive();
            snapshot.close();

            open.store.defragmentAll();
            assertThat(usable()).isGreaterThan(95L * MIB);
        }
    }
}
