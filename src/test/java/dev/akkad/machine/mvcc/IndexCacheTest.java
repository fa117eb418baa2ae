package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.store.Fixtures;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.IndexCacheFile;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On real files. Whatever the cache holds, a start must find what it finds without one. */
final class IndexCacheTest {
    private static final KeyRange ALL = new KeyRange(Bytes.of(0), KeyRange.OPEN_END);
    private static final Path SAMPLE = Path.of("src/test/resources/index-cache/version-1");
    private static final int KEYS = 1_500;

    @TempDir
    private Path root;

    private Tables tables;
    private TableStore store;
    private Keyspace keyspace;
    private Keyspace.Compacted durable = Keyspace.Compacted.NEVER;
    private Path cache;

    @BeforeEach
    void open() throws IOException {
        Path directory = Files.createTempDirectory(root, "tables");
        Tables.create(directory);
        cache = directory.resolve(IndexCacheFile.NAME);
        tables = Tables.open(directory, Fixtures.SMALL_TABLES.withoutSync());
        store = new TableStore(tables, Fixtures.endlessSpace(root));
        keyspace = Keyspace.open(store, Keyspace.Compacted.NEVER, (key, lease) -> {});
    }

    @AfterEach
    void close() {
        store.close();
        tables.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void writesCompactionsAndCrashesAroundItChangeNothing(long seed) throws IOException {
        Random random = new Random(seed);
        change(random, KEYS);
        flush();
        int used = 0;
        for (int round = 0; round < 20; round++) {
            change(random, 1 + random.nextInt(30));
            if (random.nextInt(5) == 0) {
                keyspace.bump(1L << 31);
            }
            compact(keyspace.revision(), Integer.MAX_VALUE);
            if (round % 3 < 2) {
                try (IndexCacheWriter writer = keyspace.indexCache().rewrite(keyspace.finishedCompactRevision())) {
                    while (writer.step(1 + random.nextInt(100_000))) {
                        disturb(random);
                    }
                }
            }
            disturb(random);
            used += restart().revision() > 0 ? 1 : 0;
        }

        assertThat(used).as("starts that used the cache").isGreaterThanOrEqualTo(12);
    }

    @Test
    void itIsUsedAfterACompactionHasOvertakenItAtEveryStep() throws IOException {
        Random random = new Random(1);
        change(random, KEYS);
        long revision = keyspace.revision();
        compact(revision, Integer.MAX_VALUE);
        try (IndexCacheWriter writer = keyspace.indexCache().rewrite(revision)) {
            while (writer.step(10_000)) {
                change(random, 5);
                compact(keyspace.revision(), Integer.MAX_VALUE);
            }
        }
        change(random, 50);
        flush();

        assertThat(restart().revision()).isEqualTo(revision);
    }

    @Test
    void itIsUsedAfterItsWriterHasRacedWithPuts() throws IOException {
        Random random = new Random(1);
        change(random, KEYS);
        for (int round = 0; round < 5; round++) {
            compact(keyspace.revision(), Integer.MAX_VALUE);
            CompletableFuture<Void> written = CompletableFuture.runAsync(this::rewrite);
            change(random, 300);
            written.join();
            flush();

            assertThat(restart().revision()).isEqualTo(durable.revision());
        }
    }

    @Test
    void damageOrAnEndAtAnyByteIsNoticed() throws IOException {
        byte[] whole = small("value");
        for (int at = 0; at < whole.length; at++) {
            byte[] flipped = whole.clone();
            flipped[at] ^= (byte) (1 << (at % Byte.SIZE));
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, at))) {
                Files.write(cache, damaged);

                assertThat(restart().refusal()).as("byte %d", at).contains(cache + " is damaged");
            }
        }
    }

    @Test
    void theCacheOfAnotherHistoryIsIgnored() throws IOException {
        byte[] other = small("other");
        close();
        open();
        small("value");
        Files.write(cache, other);

        assertThat(restart().refusal()).contains("it differs from the store at revision 2");
    }

    @Test
    void anIndexThatLacksAKeyDoesNotOutliveItsProcess() throws IOException {
        small("value");
        long main = keyspace.revision();
        KeyValue unknown = new KeyValue(Bytes.utf8("unknown"), main, main, 1, Bytes.EMPTY, 0);
        store.putRevision(new Revision(main, 9), false, KeyValueCodec.encode(unknown));
        rewrite();
        flush();

        assertThat(restart().refusal()).contains("its keys differ from the store's");
    }

    @Test
    void intactBlocksOfNonsenseDoNotPreventAStart() throws IOException {
        small("value");
        try (IndexCacheStorage.Writer out =
                store.indexCacheStorage().orElseThrow().create()) {
            out.add(new IndexCacheFormat.Header(3, 3).encode());
            out.add(new byte[] {1, 2, 3, 4, 5});
            out.commit();
        }

        assertThat(restart().refusal()).isPresent();
    }

    @Test
    void aStartOnAFullDiskDeletesIt() throws IOException {
        small("value");
        tables.deleteLeftovers();

        assertThat(cache).doesNotExist();
    }

    @Test
    void theFormatChangesOnlyWithItsVersion() throws IOException {
        assertThat(SAMPLE).hasBinaryContent(small("value"));
        assertThat(restart().revision()).isEqualTo(3);
    }

    /** The cache of a lease, an overwritten key, and a delete at the compacted revision. */
    private byte[] small(String value) throws IOException {
        keyspace.put(Bytes.utf8("k/leased"), Bytes.utf8(value), 7);
        keyspace.put(Bytes.utf8("k/twice"), Bytes.EMPTY, 0);
        keyspace.put(Bytes.utf8("k/deleted"), Bytes.EMPTY, 0);
        keyspace.end();
        keyspace.put(Bytes.utf8("k/twice"), Bytes.utf8(value), 0);
        keyspace.delete(Bytes.utf8("k/deleted"));
        keyspace.end();
        compact(keyspace.revision(), Integer.MAX_VALUE);
        rewrite();
        flush();
        return Files.readAllBytes(cache);
    }

    private void rewrite() {
        try (IndexCacheWriter writer = keyspace.indexCache().rewrite(keyspace.finishedCompactRevision())) {
            for (boolean more = true; more; ) {
                more = writer.step(10_000);
            }
        }
    }

    private void disturb(Random random) throws IOException {
        change(random, random.nextInt(5));
        if (random.nextInt(3) == 0) {
            compact(keyspace.revision() - random.nextInt(3), random.nextInt(8));
        }
        if (random.nextInt(4) > 0) {
            flush();
        }
    }

    private void change(Random random, int revisions) {
        for (int i = 0; i < revisions; i++) {
            for (int writes = 1 + random.nextInt(3); writes > 0; writes--) {
                int number = random.nextInt(random.nextInt(4) == 0 ? 5 : KEYS);
                Bytes key = Bytes.utf8("k/" + number + "x".repeat(number % 400 == 9 ? 9_000 : 0));
                if (random.nextInt(5) > 0 || !keyspace.delete(key)) {
                    Bytes value = Bytes.wrap(new byte[random.nextInt(random.nextInt(100) == 0 ? 20_000 : 20)]);
                    keyspace.put(key, value, Math.max(0, random.nextInt(-8, 3)));
                }
            }
            keyspace.end();
        }
    }

    private void compact(long revision, int steps) {
        if (revision > keyspace.compactRevision()) {
            keyspace.compact(revision);
        }
        int left = steps;
        while (left > 0 && keyspace.compactSome(1, Long.MAX_VALUE)) {
            left--;
        }
    }

    private void flush() throws IOException {
        store.applied(store.appliedIndex() + 1, 1);
        store.write(Objects.requireNonNull(store.seal()));
        durable = new Keyspace.Compacted(keyspace.compactRevision(), keyspace.finishedCompactRevision());
    }

    /** Loses what is not flushed, and goes on with the keyspace that was offered the cache. */
    private IndexCache restart() throws IOException {
        store.close();
        store = new TableStore(tables, Fixtures.endlessSpace(root));
        Path aside = Files.move(cache, root.resolve("aside"));
        List<Object> expected = load();
        Files.move(aside, cache);
        assertThat(load()).isEqualTo(expected);
        return keyspace.indexCache();
    }

    private List<Object> load() {
        Map<Bytes, Long> leases = new HashMap<>();
        keyspace = Keyspace.open(store, durable, leases::put);
        leases.values().removeIf(lease -> lease == 0);
        long now = keyspace.revision();
        List<Object> found =
                new ArrayList<>(List.of(now, leases, keyspace.bumps(), Objects.requireNonNull(keyspace.hash(now))));
        found.addAll(
                List.of(keyspace.liveKeys(), keyspace.liveBytes(), keyspace.indexedKeys(), keyspace.unsettledKeys()));
        for (long revision : List.of(Math.max(1, durable.revision()), now)) {
            found.add(keyspace.count(KeyRange.prefixed(Bytes.utf8("k/1")), revision));
        }
        keyspace.visitWithDeleted(ALL, now, last -> found.add(keyspace.changes(last.key(), now, Integer.MAX_VALUE)));
        return found;
    }
}
