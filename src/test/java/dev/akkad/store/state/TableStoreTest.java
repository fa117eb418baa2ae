package dev.akkad.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.Fixtures;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.table.TableSet;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class TableStoreTest {
    private static final int REVISIONS = 12_000;
    private static final int MIB = 1024 * 1024;

    @TempDir
    Path root;

    private static Bytes value(long main) {
        return Bytes.utf8("value of revision " + main + " ".repeat((int) (main % 50)));
    }

    @Test
    @Timeout(120)
    void readersMissNothingAndSeeNothingTwiceWhileBatchesMoveToDisk() throws Exception {
        try (Tables tables = Fixtures.tables(root.resolve("db"));
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(root))) {
            AtomicLong published = new AtomicLong(1);
            AtomicBoolean stop = new AtomicBoolean();
            BlockingQueue<CheckpointStore.Sealed> sealed = new LinkedBlockingQueue<>();
            ExecutorService threads = Executors.newFixedThreadPool(4);
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                Random random = new Random(i);
                running.add(threads.submit(() -> readUntil(stop, store, published, random)));
            }
            Future<Long> writer = threads.submit(() -> writeAll(store, sealed));
            stage(store, published, sealed);
            assertThat(writer.get(60, TimeUnit.SECONDS)).isEqualTo(REVISIONS);
            stop.set(true);
            for (Future<?> reader : running) {
                reader.get(60, TimeUnit.SECONDS);
            }
            threads.shutdown();
            assertThat(store.pendingBytes()).isZero();
            checkWindow(store, 2, REVISIONS);
        }
    }

    private static void stage(TableStore store, AtomicLong published, BlockingQueue<CheckpointStore.Sealed> sealed) {
        Random random = new Random(99);
        for (long main = 2; main <= REVISIONS; main++) {
            store.putRevision(new Revision(main, 0), false, value(main));
            store.putRevision(new Revision(main, 1), true, Bytes.utf8("gone"));
            store.applied(main, 1);
            published.set(main);
            if (random.nextInt(40) == 0 || main == REVISIONS) {
                CheckpointStore.Sealed batch = store.seal();
                assertThat(batch).isNotNull();
                sealed.add(batch);
            }
        }
    }

    private static long writeAll(TableStore store, BlockingQueue<CheckpointStore.Sealed> sealed)
            throws IOException, InterruptedException {
        while (store.durableIndex() < REVISIONS) {
            CheckpointStore.Sealed batch = sealed.poll(30, TimeUnit.SECONDS);
            assertThat(batch).isNotNull();
            store.write(batch);
        }
        return store.durableIndex();
    }

    private static void readUntil(AtomicBoolean stop, TableStore store, AtomicLong published, Random random) {
        while (!stop.get()) {
            long last = published.get();
            if (last < 2) {
                continue;
            }
            long one = 2L + random.nextInt((int) last - 1);
            assertThat(store.revision(new Revision(one, 0))).isEqualTo(value(one));
            assertThat(store.revision(new Revision(one, 1))).isNull();
            // Half of the windows end where the writer is working.
            long to = random.nextBoolean() ? last : one;
            checkWindow(store, Math.max(2, to - 300), to);
        }
    }

    private static void checkWindow(TableStore store, long from, long to) {
        long[] next = {from, 0};
        store.scanRevisions(from, to + 1, (revision, tombstone, bytes) -> {
            assertThat(revision).isEqualTo(new Revision(next[0], next[1]));
            assertThat(tombstone).isEqualTo(next[1] == 1);
            assertThat(bytes).isEqualTo(tombstone ? Bytes.utf8("gone") : value(revision.main()));
            next[0] += next[1];
            next[1] = 1 - next[1];
            return true;
        });
        assertThat(next[0]).isEqualTo(to + 1);
    }

    @Test
    void downloadsShareTheCostOfTheTablesThatOnlyTheyKeep() throws IOException {
        try (Tables tables = Fixtures.tables(root.resolve("db"));
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(root))) {
            CheckpointStoreContract.putRange(store, 2, 1001);
            CheckpointStoreContract.writeAll(store);
            try (CheckpointStore.EtcdFile first = store.etcdFile()) {
                try (CheckpointStore.EtcdFile second = store.etcdFile()) {
                    assertThat(first.heapBytes()).isZero();
                    for (long main = 2; main <= 1001; main++) {
                        store.deleteRevision(CheckpointStoreContract.at(main), false);
                    }
                    store.applied(1002, 1);
                    CheckpointStoreContract.writeAll(store);
                    store.defragmentAll();

                    assertThat(first.heapBytes() + second.heapBytes()).isEqualTo(1000 * TableSet.SLOT_BYTES);
                }
                assertThat(first.heapBytes()).isEqualTo(1000 * TableSet.SLOT_BYTES);
            }
        }
    }

    @Test
    void formerStoreIsRefusedWritesAndStillReadsAfterATakeover() throws IOException {
        try (Tables tables = Fixtures.tables(root.resolve("db"));
                TableStore former = new TableStore(tables, Fixtures.endlessSpace(root))) {
            CheckpointStoreContract.putRange(former, 2, 3);
            CheckpointStoreContract.writeAll(former);
            CheckpointStoreContract.putRange(former, 4, 4);
            try (TableStore present = new TableStore(tables, Fixtures.endlessSpace(root))) {
                assertThat(present.appliedIndex()).isEqualTo(3);
                assertThatThrownBy(() -> CheckpointStoreContract.writeAll(former))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("new writer");
                assertThat(CheckpointStoreContract.scan(former, 0, 9)).hasSize(3);
                CheckpointStoreContract.putRange(present, 4, 5);
                CheckpointStoreContract.writeAll(present);
                assertThat(present.durableIndex()).isEqualTo(5);
            }
        }
    }

    /** A reader of the former store must not mistake the removal for a hole, or for the end of the data. */
    @Test
    void formerStoreReportsThatItsSuccessorHasRemovedSomething() throws IOException {
        try (Tables tables = Fixtures.tables(root.resolve("db"));
                TableStore former = new TableStore(tables, Fixtures.endlessSpace(root))) {
            CheckpointStoreContract.putRange(former, 2, 5);
            CheckpointStoreContract.writeAll(former);
            try (TableStore present = new TableStore(tables, Fixtures.endlessSpace(root))) {
                present.deleteRevision(CheckpointStoreContract.at(2), false);
                present.applied(6, 1);
                CheckpointStoreContract.writeAll(present);

                assertThat(present.revision(CheckpointStoreContract.at(2))).isNull();
                assertThat(former.revision(CheckpointStoreContract.at(3))).isNotNull();
                assertThatThrownBy(() -> former.revision(CheckpointStoreContract.at(2)))
                        .isInstanceOf(UncheckedIOException.class)
                        .hasMessageContaining("new writer");
                assertThatThrownBy(() -> CheckpointStoreContract.scan(former, 0, 9))
                        .isInstanceOf(UncheckedIOException.class);
            }
        }
    }

    @Test
    @Group.Units
    void diskIsFreedByCompactingWhatWasRemoved() throws IOException {
        Random random = new Random(3);
        try (Tables tables = Fixtures.tables(root.resolve("db"));
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(root))) {
            for (long main = 2; main <= 2000; main++) {
                byte[] bytes = new byte[10_000];
                random.nextBytes(bytes);
                store.putRevision(new Revision(main, 0), false, Bytes.wrap(bytes));
                store.applied(main, 1);
                if (main % 100 == 0) {
                    CheckpointStoreContract.writeAll(store);
                }
            }
            assertThat(store.sizeBytes()).isGreaterThan(15 * MIB);
            for (long main = 2; main < 2000; main++) {
                store.deleteRevision(new Revision(main, 0), false);
            }
            store.applied(2001, 1);
            CheckpointStoreContract.writeAll(store);
            store.defragmentAll();
            assertThat(store.sizeBytes()).isLessThan(6 * MIB);
            assertThat(store.sizeInUseBytes()).isLessThan(20_000);
            assertThat(store.revision(new Revision(2000, 0))).isNotNull();
        }
    }

    @Test
    void sizeIncludesRemovedBytesUntilTheyAreReclaimed() throws IOException {
        Tables.create(root);
        try (Tables tables = Tables.open(root, TableSettings.STANDARD);
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(root))) {
            assertThat(store.sizeBytes()).as("an empty store").isLessThan(100);
            for (long main = 2; main <= 41; main++) {
                store.putRevision(new Revision(main, 0), false, Bytes.wrap(new byte[1_000]));
            }
            store.applied(41, 1);
            long full = store.sizeBytes();
            assertThat(full).isEqualTo(store.sizeInUseBytes()).isBetween(40_000L, 42_000L);
            CheckpointStoreContract.writeAll(store);
            assertThat(store.sizeBytes()).isEqualTo(full);

            for (long main = 2; main <= 31; main++) {
                store.deleteRevision(new Revision(main, 0), false);
            }
            store.applied(42, 1);
            CheckpointStoreContract.writeAll(store);
            assertThat(store.sizeInUseBytes()).isLessThan(11_000);
            assertThat(store.sizeBytes()).as("nothing is given back yet").isEqualTo(full);

            assertThat(store.reclaim(0)).isFalse();
            assertThat(store.sizeBytes()).as("so little is not worth it").isEqualTo(full);
            while (store.reclaim(64 * 1024)) {
                assertThat(store.sizeInUseBytes()).isLessThan(11_000);
            }
            assertThat(store.sizeBytes()).as("by so small a quota it is").isEqualTo(store.sizeInUseBytes());
        }
    }

    @Test
    void bytesThatCannotBeReclaimedOnAFullDiskStillCount() throws IOException {
        long[] usable = {Long.MAX_VALUE / 2};
        SpaceGuard space =
                new SpaceGuard(() -> usable[0], new SpaceGuard.Marks(64L * MIB, 32L * MIB, 0), root.resolve("reserve"));
        try (Tables tables = Fixtures.tables(root.resolve("db"));
                TableStore store = new TableStore(tables, space)) {
            CheckpointStoreContract.putRange(store, 2, 50);
            CheckpointStoreContract.writeAll(store);
            for (long main = 2; main <= 50; main++) {
                store.deleteRevision(new Revision(main, 0), false);
            }
            store.applied(51, 1);
            CheckpointStoreContract.writeAll(store);
            long size = store.sizeBytes();
            assertThat(size).isGreaterThan(store.sizeInUseBytes());
            usable[0] = 4L * MIB;
            assertThatThrownBy(store::defragmentAll).isInstanceOf(NoSpaceException.class);
            assertThat(store.sizeBytes()).isEqualTo(size);
        }
    }

    /** During a removal the size counts the bytes as in use or as reclaimable, never as neither. */
    @Test
    void removedBytesCountAtEveryMoment() throws Exception {
        try (Tables tables = Fixtures.tables(root.resolve("db"));
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(root))) {
            AtomicLong atLeast = new AtomicLong();
            AtomicBoolean over = new AtomicBoolean();
            CompletableFuture<Long> smallest = CompletableFuture.supplyAsync(() -> {
                long missing = 0;
                while (!over.get()) {
                    long expected = atLeast.get();
                    missing = Math.max(missing, expected - store.sizeBytes());
                }
                return missing;
            });
            long main = 2;
            for (int round = 0; round < 100; round++) {
                CheckpointStoreContract.putRange(store, main, main);
                CheckpointStoreContract.writeAll(store);
                atLeast.set(store.sizeBytes());
                store.deleteRevision(new Revision(main, 0), false);
                store.applied(++main, 1);
                CheckpointStoreContract.writeAll(store);
            }
            over.set(true);
            assertThat(smallest.get()).isZero();
        }
    }

    @Test
    void writeOnANearlyFullDiskIsRefusedAndMayBeRepeated() throws IOException {
        long[] usable = {Long.MAX_VALUE / 2};
        SpaceGuard space =
                new SpaceGuard(() -> usable[0], new SpaceGuard.Marks(64L * MIB, 32L * MIB, 0), root.resolve("reserve"));
        try (Tables tables = Fixtures.tables(root.resolve("db"));
                TableStore store = new TableStore(tables, space)) {
            CheckpointStoreContract.putRange(store, 2, 3);
            CheckpointStore.Sealed batch = store.seal();
            usable[0] = MIB;
            space.refresh();
            assertThatThrownBy(() -> store.write(batch)).isInstanceOf(NoSpaceException.class);
            assertThat(store.durableIndex()).isZero();
            usable[0] = Long.MAX_VALUE / 2;
            store.write(batch);
            assertThat(store.durableIndex()).isEqualTo(3);
        }
    }
}
