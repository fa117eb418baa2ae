package dev.akkad.store.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.ScannedChecksums;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TablesTest {
    private static final TableSettings SMALL = new TableSettings(32 * 1024, false);

    @TempDir
    Path root;

    private final Random random = new Random(35);
    private final TreeMap<Revision, Row> model = new TreeMap<>();
    private final TreeMap<Bytes, Bytes> buckets = new TreeMap<>();
    private Tables tables;
    private SpaceGuard space;
    private long main;

    @BeforeEach
    void create() throws IOException {
        Tables.create(root);
        tables = Tables.open(root, SMALL);
        space = new SpaceGuard(() -> Long.MAX_VALUE / 2, new SpaceGuard.Marks(0, 0, 0), root.resolve("reserve"));
    }

    @AfterEach
    void close() {
        tables.close();
    }

    @Test
    void anyHistoryOfCommitsCopiesAndRestartsReadsBack() throws IOException {
        for (int round = 0; round < 150; round++) {
            commit(random.nextInt(30), random.nextInt(4) == 0 ? random.nextInt(model.size() + 1) : 0);
            if (random.nextInt(3) == 0) {
                tables.upkeep().free(0, Long.MAX_VALUE, space);
            }
            if (random.nextInt(8) == 0) {
                reopen();
            }
            assertHoldsModel();
        }
    }

    /** Of ten records in the open table, the even ones and those from {@code from} to {@code to} are compacted. */
    @ParameterizedTest
    @CsvSource({"0, 3, 0, true", "3, 6, 3, true", "7, 10, 7, true", "4, 6, 3, false"})
    void zeroesOverSeveralRecordsStopAStartOnlyIfOneIsLive(int from, int to, int zeroedFrom, boolean opens)
            throws IOException {
        Bytes value = KeyValueCodec.encode(new KeyValue(Bytes.utf8("k"), 2, 2, 1, Bytes.EMPTY, 0));
        List<Row> rows = IntStream.range(0, 10)
                .mapToObj(i -> new Row(new Revision(2 + i / 3, i % 3), false, value))
                .toList();
        List<Revision> removed = IntStream.range(0, 10)
                .filter(i -> i % 2 == 0 || i >= from && i < to)
                .mapToObj(i -> rows.get(i).revision())
                .toList();
        tables.write(tables, new Tables.Batch(1, 1, rows, List.of(), Map.of()));
        tables.write(tables, new Tables.Batch(2, 1, List.of(), removed, Map.of()));
        Table open = tables.current().tables.get(0);
        assertThat(open.isSealed()).isFalse();
        byte[] bytes = Files.readAllBytes(open.file().path);
        Arrays.fill(bytes, open.slots().begin(zeroedFrom), open.slots().begin(to), (byte) 0);
        Files.write(open.file().path, bytes);

        if (!opens) {
            assertThatThrownBy(this::reopen).hasMessageContaining("bad block");
            return;
        }
        reopen();

        for (Row row : rows) {
            assertThat(tables.row(row.revision())).isEqualTo(removed.contains(row.revision()) ? null : row);
        }
    }

    @Test
    void aDamagedFirstBlockOfARevisionThatSpansTwoTablesHidesNothing() throws IOException {
        List<Row> rows = new ArrayList<>();
        Bytes value = KeyValueCodec.encode(
                new KeyValue(Bytes.utf8("k"), 2, 2, 1, Bytes.wrap(new byte[SMALL.tableBytes() / 2]), 0));
        Bytes small = KeyValueCodec.encode(new KeyValue(Bytes.utf8("k"), 2, 2, 1, Bytes.EMPTY, 0));
        for (int sub = 0; sub < 4; sub++) {
            rows.add(new Row(new Revision(2, sub), false, sub < 2 ? value : small));
        }
        tables.write(tables, new Tables.Batch(1, 1, rows, List.of(new Revision(2, 2)), Map.of()));
        Path open = tables.current().tables.get(1).file().path;
        byte[] bytes = Files.readAllBytes(open);
        bytes[20] ^= 1;
        Files.write(open, bytes);

        reopen();

        for (Row row : rows) {
            assertThat(tables.row(row.revision())).isEqualTo(row.revision().sub() == 2 ? null : row);
        }
    }

    @Test
    void removalsDuringACopyAreNotUndoneByIt() throws IOException {
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Void> copying = CompletableFuture.runAsync(() -> {
            try {
                while (!isOver.get()) {
                    tables.upkeep().free(0, Long.MAX_VALUE, space);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try {
            for (int round = 0; round < 300; round++) {
                commit(10, Math.min(9, model.size()));
                assertThat(all(tables.rows(Tables.FIRST, Tables.END))).isEqualTo(List.copyOf(model.values()));
            }
        } finally {
            isOver.set(true);
            copying.join();
        }
        reopen();
        assertHoldsModel();
    }

    @Test
    void defragmentingLeavesFewTablesAndNoGarbage() throws IOException {
        commit(1000, 0);
        int before = files().size();
        commit(0, 980);
        freeAll();
        assertThat(before).isGreaterThan(20);
        assertThat(files()).hasSizeLessThan(6).hasSameSizeAs(tables.current().tables);
        assertThat(tables.current().garbageBytes()).isZero();
        assertHoldsModel();
    }

    @Test
    void aViewReadsItsCommitFromDeletedFiles() throws IOException {
        commit(200, 0);
        List<Row> then = List.copyOf(model.values());
        Tables.View view = tables.view();
        commit(0, 200);
        freeAll();
        assertThat(files()).isEmpty();
        assertThat(all(view.rows())).isEqualTo(then);
    }

    @Test
    void aFailedCommitChangesNothingAndItsTablesAreDeleted() throws IOException {
        commit(10, 0);
        List<Row> rows = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            rows.add(row(new Revision(main + i, 0)));
        }
        rows.add(rows.get(0));
        assertThatThrownBy(() -> tables.write(tables, new Tables.Batch(99, 1, rows, List.of(), Map.of())))
                .isInstanceOf(IllegalArgumentException.class);
        assertHoldsModel();
        commit(3, 0);
        freeAll();
        assertThat(files()).hasSameSizeAs(tables.current().tables);
        reopen();
        assertHoldsModel();
    }

    /** On a full disk only their deletion makes room for the new catalog. */
    @Test
    void emptyTablesAreDeletedWhileALongCatalogCannotBeRewritten() throws IOException {
        commit(200, 0);
        Bytes large = Bytes.wrap(new byte[2 * SMALL.catalogBytes()]);
        tables.write(
                tables,
                new Tables.Batch(main, 1, List.of(), List.copyOf(model.keySet()), Map.of(Bytes.of(0x10), large)));
        Path obstacle = Files.createDirectory(root.resolve("catalog.tmp"));
        Tables.Batch next = new Tables.Batch(main + 1, 1, List.of(), List.of(), Map.of());
        assertThatThrownBy(() -> tables.write(tables, next)).hasMessageContaining("catalog.tmp");

        for (int left = files().size(); left > 0; left--) {
            tables.upkeep().free(Long.MAX_VALUE, Long.MAX_VALUE, space);
        }

        assertThat(files()).hasSameSizeAs(tables.current().tables);
        Files.delete(obstacle);
        tables.write(tables, next);
        reopen();
        assertThat(tables.current().index()).isEqualTo(next.index());
    }

    /** The failed append may have reached the disk, so the tables that it lists stay until the catalog is rewritten. */
    @Test
    void emptyTablesAreDeletedWhileTheCatalogIsInDoubt() throws IOException {
        commit(400, 0);
        commit(0, 400);
        Files.write(root.resolve(Catalog.NAME), new byte[1], StandardOpenOption.APPEND);
        List<Path> former = files();
        List<Row> rows = LongStream.rangeClosed(main + 1, main + 100)
                .mapToObj(at -> row(new Revision(at, 0)))
                .toList();
        Tables.Batch next = new Tables.Batch(main + 100, 1, rows, List.of(), Map.of());
        assertThatThrownBy(() -> tables.write(tables, next)).hasMessageContaining("changed or deleted");
        List<Path> created =
                files().stream().filter(file -> !former.contains(file)).toList();
        Path obstacle = Files.createDirectory(root.resolve("catalog.tmp"));

        assertThatThrownBy(() -> tables.write(tables, next)).hasMessageContaining("catalog.tmp");

        assertThat(created).isNotEmpty();
        assertThat(files())
                .containsAll(created)
                .hasSize(created.size() + tables.current().tables.size());
        Files.delete(obstacle);
        tables.write(tables, next);
        freeAll();
        assertThat(files()).doesNotContainAnyElementsOf(created);
    }

    /** Its directory is being deleted, or belongs to the next process. */
    @Test
    void aClosedStoreThatIsStillReadCreatesNoFile() throws IOException {
        commit(200, 0);
        commit(0, 100);
        tables.takeOver(this);
        tables.close();
        List<Path> before = files();

        assertThat(tables.upkeep().free(0, Long.MAX_VALUE, space)).isFalse();

        assertThat(files()).isEqualTo(before);
        tables.leave();
    }

    @Test
    void theCatalogStaysWithinTwiceItsState() throws IOException {
        for (int round = 0; round < 500; round++) {
            commit(1, round % 2);
        }
        assertThat(Files.size(root.resolve("catalog"))).isLessThan(3L * SMALL.catalogBytes());
    }

    @Test
    void aDamagedValueIsNeverReturnedAndScrubbingFindsIt() throws IOException {
        commit(200, 0);
        assertThat(tables.upkeep().scrub(10_000)).isTrue();
        assertThat(tables.upkeep().scrub(Long.MAX_VALUE)).isFalse();
        Path file = files().get(2);
        byte[] bytes = Files.readAllBytes(file);
        bytes[40] ^= 1;
        Files.write(file, bytes);
        reopen();
        Revision damaged = tables.current().tables.get(2).first();
        assertThatThrownBy(() -> tables.row(damaged)).isInstanceOf(DamagedException.class);
        assertThatThrownBy(() -> tables.upkeep().scrub(Long.MAX_VALUE))
                .isInstanceOf(DamagedException.class)
                .hasMessageContaining(file.toString());
    }

    @Test
    void aRecordLargerThanATableIsStoredAndCopied() throws IOException {
        Row large = new Row(new Revision(++main, 0), false, Bytes.wrap(new byte[3 * Table.READ_BYTES]));
        Row small = row(new Revision(0, 1));
        model.put(large.revision(), large);
        tables.write(tables, new Tables.Batch(1, 1, List.of(small, large), List.of(small.revision()), Map.of()));
        freeAll();
        reopen();
        assertHoldsModel();
    }

    private void commit(int appended, int removed) throws IOException {
        List<Row> rows = new ArrayList<>();
        while (rows.size() < appended) {
            main++;
            for (int sub = 0, subs = 1 + random.nextInt(3); sub < subs && rows.size() < appended; sub++) {
                rows.add(row(new Revision(main, sub)));
            }
        }
        rows.forEach(row -> model.put(row.revision(), row));
        List<Revision> live = new ArrayList<>(model.keySet());
        List<Revision> gone = new ArrayList<>();
        while (gone.size() < removed) {
            gone.add(live.remove(random.nextInt(live.size())));
        }
        gone.forEach(model::remove);
        Bytes name = Bytes.of(0x10, random.nextInt(5));
        Map<Bytes, @Nullable Bytes> changed = new HashMap<>();
        changed.put(name, random.nextBoolean() ? null : Bytes.wrap(new byte[random.nextInt(3)]));
        buckets.compute(name, (same, before) -> changed.get(name));
        tables.write(tables, new Tables.Batch(tables.current().index() + 1, 1, rows, gone, changed));
    }

    private Row row(Revision revision) {
        byte[] value = new byte[random.nextInt(2000)];
        random.nextBytes(value);
        Bytes key = Bytes.utf8("key" + random.nextInt(1000));
        return random.nextInt(10) == 0
                ? new Row(revision, true, KeyValueCodec.encodeTombstone(key))
                : new Row(revision, false, KeyValueCodec.encode(new KeyValue(key, 1, 2, 3, Bytes.wrap(value), 4)));
    }

    private void freeAll() throws IOException {
        for (int steps = 0; tables.upkeep().free(0, Long.MAX_VALUE, space); steps++) {
            assertThat(steps).isLessThan(1000);
        }
    }

    private void reopen() throws IOException {
        long index = tables.current().index();
        tables.close();
        tables = Tables.open(root, SMALL);
        assertThat(tables.current().index()).isEqualTo(index);
    }

    private List<Path> files() throws IOException {
        return Directories.list(root).stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .toList();
    }

    private void assertHoldsModel() throws IOException {
        Tables.View view = tables.view();
        assertThat(all(view.rows())).isEqualTo(List.copyOf(model.values()));
        assertThat(view.buckets()).isEqualTo(buckets);
        Revision from = new Revision(random.nextInt((int) main + 1), random.nextInt(2));
        Revision to = new Revision(from.main() + 1 + random.nextInt(80), 0);
        List<Row> window = List.copyOf(model.subMap(from, to).values());
        assertThat(all(tables.rows(from, to))).isEqualTo(window);
        assertThat(all(tables.heads(from, to)))
                .isEqualTo(window.stream().map(Row::head).toList());
        ScannedChecksums.assertAreOf(
                window.stream().map(Row::head).toList(), visitor -> tables.checksums(from, to, visitor));
        for (long at = from.main(); at < to.main(); at++) {
            assertThat(tables.row(new Revision(at, 1))).isEqualTo(model.get(new Revision(at, 1)));
        }
        long bucketBytes = buckets.entrySet().stream()
                .mapToLong(
                        record -> record.getKey().length() + record.getValue().length())
                .sum();
        assertThat(tables.current().liveBytes())
                .isEqualTo(bucketBytes
                        + model.values().stream()
                                .mapToLong(row -> row.head().length())
                                .sum());
    }

    private static <T> List<T> all(TableCursor<T> cursor) throws IOException {
        try (cursor) {
            List<T> all = new ArrayList<>();
            for (T next = cursor.next(); next != null; next = cursor.next()) {
                all.add(next);
            }
            return all;
        }
    }
}
