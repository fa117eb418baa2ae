package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.Bytes;
import dev.akkad.base.HeapTooSmallException;
import dev.akkad.machine.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A seeded script of puts, deletes and compactions. The model knows its whole result in advance, so readers can judge
 * what they see while the writer packs, splits and removes leaves under them.
 */
final class IndexModelTest {
    private static final int REVISIONS = 4_000;
    private static final KeyRange ALL = new KeyRange(Bytes.of(0), KeyRange.OPEN_END);

    /** @param version 0 = a delete */
    private record Write(Bytes key, Revision revision, long create, long version) {}

    private final MemoryStore store = new MemoryStore();
    private final Keyspace keyspace = Keyspace.open(store, Keyspace.Compacted.NEVER, (key, lease) -> {});
    private final List<List<Write>> script = new ArrayList<>();

    /** For each key, its last write in each revision. */
    private final NavigableMap<Bytes, NavigableMap<Long, Write>> model = new TreeMap<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void readersSeeTheirRevisionWhateverTheWriterDoes(long seed) {
        plan(new Random(seed));
        AtomicBoolean isWriting = new AtomicBoolean(true);
        List<CompletableFuture<Void>> readers = LongStream.of(10, 20)
                .mapToObj(offset -> new Random(seed + offset))
                .map(random -> CompletableFuture.runAsync(
                        () -> {
                            while (isWriting.get()) {
                                read(keyspace, random);
                            }
                        },
                        work -> new Thread(work).start()))
                .toList();

        try {
            write(new Random(seed));
        } finally {
            isWriting.set(false);
        }

        readers.forEach(CompletableFuture::join);
        keyspace.compact(keyspace.revision());
        while (keyspace.compactSome(100, Long.MAX_VALUE)) {
            compare(keyspace, ALL, keyspace.revision());
        }
        assertThat(keyspace.indexedKeys() - keyspace.liveKeys())
                .as("only the last revision's tombstones stay")
                .isLessThanOrEqualTo(script.get(REVISIONS - 1).size());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 1_000, 100_000, KeyspaceLoader.RUN_BYTES})
    void aStartInRunsOfAnySizeFindsTheSameIndex(long runBytes) {
        Random random = new Random(runBytes);
        plan(random);
        write(random);

        Keyspace loaded = load(runBytes);

        assertThat(List.of(loaded.revision(), loaded.liveKeys(), loaded.liveBytes(), loaded.indexedKeys()))
                .containsExactly(
                        keyspace.revision(), keyspace.liveKeys(), keyspace.liveBytes(), keyspace.indexedKeys());
        assertThat(loaded.hash(loaded.revision())).isEqualTo(keyspace.hash(keyspace.revision()));
        compare(loaded, ALL, loaded.revision());
        IntStream.range(0, 200).forEach(i -> read(loaded, random));
    }

    @Test
    void aHoleBetweenTwoRunsIsNoticed() {
        for (int i = 0; i < 3; i++) {
            keyspace.begin();
            keyspace.put(Bytes.utf8("k"), Bytes.EMPTY, 0);
            keyspace.end();
        }
        store.lose(new Revision(3, 0));

        assertThatThrownBy(() -> load(1)).hasMessageContaining("does not follow");
    }

    @Test
    void onlyChangedKeysAreObjects() {
        for (int round = 0; round < 2; round++) {
            keyspace.begin();
            IntStream.range(0, 1_600).forEach(i -> keyspace.put(Bytes.utf8("k" + i), Bytes.EMPTY, 0));
            keyspace.end();
            assertThat(keyspace.unsettledKeys()).isEqualTo(round * 1_600L);
        }
        assertThat(load(1_000).unsettledKeys()).isEqualTo(1_600);

        keyspace.compact(keyspace.revision());
        keyspace.compactSome(Integer.MAX_VALUE, Long.MAX_VALUE);

        assertThat(keyspace.unsettledKeys()).isZero();
    }

    @Test
    void aStartNeedsLittleMoreRoomThanItsIndexAndFailsWithLess() {
        Random random = new Random(1);
        plan(random);
        write(random);
        long bytes = heapBytes(keyspace);

        Keyspace loaded = load(1_000, bytes + bytes / 8);

        assertThat(loaded.hash(loaded.revision())).isEqualTo(keyspace.hash(keyspace.revision()));
        assertThat(loaded.unsettledKeys()).isEqualTo(keyspace.unsettledKeys());
        compare(loaded, ALL, loaded.revision());
        assertThatThrownBy(() -> load(1_000, bytes / 2)).isInstanceOf(HeapTooSmallException.class);
    }

    /** Each run has every prefix in full, and each round would repeat every key. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 9})
    void longPrefixesAndRecreatedKeysTakeNoMoreAtAStart(int rounds) {
        for (int i = 0; i < rounds * 1000; i++) {
            Bytes key = Bytes.utf8(i % 10 + "p".repeat(4200) + i % 1000);
            keyspace.begin();
            if (!keyspace.delete(key)) {
                keyspace.put(key, Bytes.EMPTY, 0);
            }
            keyspace.end();
        }
        long bytes = heapBytes(keyspace);

        Keyspace loaded = load(10_000, bytes + bytes / 4);

        assertThat(heapBytes(loaded)).isLessThanOrEqualTo(bytes);
        assertThat(loaded.hash(loaded.revision())).isEqualTo(keyspace.hash(keyspace.revision()));
    }

    @Test
    void aHashOfManyDeletedKeysIsTheSameBeforeAndAfterTheirRemoval() {
        for (int round = 0; round < 3; round++) {
            for (int i = round; i < 40_000; i += 1 + round * round / 2) {
                Bytes key = Bytes.utf8("k" + i * 7919 % 40_000);
                if (!keyspace.delete(key)) {
                    keyspace.put(key, Bytes.EMPTY, 0);
                }
                if (i % 100 == 0) {
                    keyspace.end();
                }
            }
            keyspace.end();
        }
        keyspace.compact(keyspace.revision());
        KeyspaceHash before = keyspace.hash(keyspace.revision());

        keyspace.compactSome(Integer.MAX_VALUE, Long.MAX_VALUE);

        assertThat(keyspace.hash(keyspace.revision())).isEqualTo(before);
        assertThat(keyspace.indexedKeys()).isEqualTo(keyspace.liveKeys());
        assertThat(keyspace.indexSize().historyBytes()).isZero();
    }

    private static long heapBytes(Keyspace of) {
        return of.indexSize().treeBytes() + of.indexSize().historyBytes();
    }

    private Keyspace load(long runBytes) {
        return load(runBytes, Long.MAX_VALUE);
    }

    private Keyspace load(long runBytes, long roomBytes) {
        var compacted = new Keyspace.Compacted(keyspace.compactRevision(), keyspace.finishedCompactRevision());
        return KeyspaceLoader.load(store, compacted, (key, lease) -> {}, () -> roomBytes, runBytes);
    }

    /** The keyspace grows, shrinks, and grows again. */
    private void plan(Random random) {
        for (int i = 0; i < REVISIONS; i++) {
            long main = Keyspace.EMPTY_REVISION + 1 + i;
            int deletePercent = i * 3 / REVISIONS == 1 ? 80 : 10;
            List<Write> writes = new ArrayList<>();
            for (int sub = 0, count = 1 + random.nextInt(6); sub < count; sub++) {
                Bytes drawn = key(random);
                boolean deletes = random.nextInt(100) < deletePercent;
                Bytes key = deletes || random.nextInt(4) == 0
                        ? Objects.requireNonNullElse(model.ceilingKey(drawn), drawn)
                        : drawn;
                NavigableMap<Long, Write> history = model.computeIfAbsent(key, absent -> new TreeMap<>());
                Write last = history.isEmpty() ? null : history.lastEntry().getValue();
                Revision revision = new Revision(main, sub);
                Write write = last == null || last.version() == 0
                        ? new Write(key, revision, main, 1)
                        : new Write(key, revision, last.create(), deletes ? 0 : last.version() + 1);
                history.put(main, write);
                writes.add(write);
            }
            script.add(writes);
        }
    }

    /** Many are prefixes of each other, and a few fill a leaf alone. */
    private static Bytes key(Random random) {
        String[] prefixes = {"\0", "/registry/pods/default/", "/registry/pods/default/web-", "é".repeat(100)};
        StringBuilder key = new StringBuilder(prefixes[random.nextInt(prefixes.length)]);
        random.ints(random.nextInt(8), 0, 5).forEach(letter -> key.append("\0ab\177ÿ".charAt(letter)));
        return Bytes.utf8(key + "x".repeat(random.nextInt(200) == 0 ? random.nextInt(20_000) : 0));
    }

    private void write(Random random) {
        for (List<Write> writes : script) {
            keyspace.begin();
            for (Write write : writes) {
                if (write.version() == 0) {
                    assertThat(keyspace.delete(write.key())).isTrue();
                } else {
                    keyspace.put(write.key(), Bytes.wrap(new byte[random.nextInt(300)]), 0);
                }
            }
            keyspace.end();
            long target = keyspace.revision() - 1 - random.nextInt(100);
            if (random.nextInt(150) == 0 && target > Math.max(0, keyspace.compactRevision())) {
                keyspace.compact(target);
            }
            keyspace.compactSome(random.nextInt(20), Long.MAX_VALUE);
            if (random.nextInt(20) == 0) {
                read(keyspace, random); // so that a run without a race checks something too
            }
        }
    }

    private void read(Keyspace from, Random random) {
        long oldest = Math.max(Keyspace.EMPTY_REVISION, from.compactRevision());
        long newest = from.revision();
        Bytes key = key(random);
        KeyRange range = switch (random.nextInt(3)) {
            case 0 -> KeyRange.single(Objects.requireNonNullElse(model.ceilingKey(key), key));
            case 1 -> KeyRange.prefixed(key);
            default -> new KeyRange(key, key(random));
        };
        compare(from, range, random.nextBoolean() ? newest : random.nextLong(oldest, newest + 1));
    }

    private void compare(Keyspace from, KeyRange range, long revision) {
        List<KeyVersion> seen = new ArrayList<>();
        from.visit(range, revision, seen::add);
        long count = from.count(range, revision);
        if (from.retainedRevision() > revision) {
            return; // a real reader would get an error
        }
        List<KeyVersion> expected = model.tailMap(range.key(), true).entrySet().stream()
                .takeWhile(entry -> range.contains(entry.getKey()))
                .map(entry -> entry.getValue().floorEntry(revision))
                .filter(last -> last != null && last.getValue().version() > 0)
                .map(Map.Entry::getValue)
                .map(put -> new KeyVersion(put.key(), put.revision(), put.create(), put.version()))
                .toList();
        assertThat(seen.equals(expected))
                .as("the keys of %s at %d", range, revision)
                .isTrue();
        assertThat(count).isEqualTo(expected.size());
    }
}
