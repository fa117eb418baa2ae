package dev.akkad.machine.mvcc;

import static dev.akkad.machine.mvcc.HashSegments.REVISIONS_PER_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.base.Bytes;
import dev.akkad.machine.MemoryStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the joined hash with the CRC of the bytes, on a store that gives out no value. */
class KeyspaceHasherTest {
    private static final int KEYS = 4 * REVISIONS_PER_SEGMENT;

    private record Written(Revision revision, boolean tombstone, Bytes key, Bytes encoded) {}

    private record Compact(long previous, long revision) {}

    private final List<Written> written = new ArrayList<>();
    private final HeadsOnly store = new HeadsOnly();
    private Keyspace keyspace = Keyspace.open(store, Keyspace.Compacted.NEVER, (key, lease) -> {});

    private final class HeadsOnly implements RevisionStore {
        private final MemoryStore real = new MemoryStore();
        private int scanned;

        @Override
        public void putRevision(Revision revision, boolean tombstone, Bytes encoded) {
            written.add(new Written(
                    revision, tombstone, KeyValueCodec.decode(encoded).key(), encoded));
            real.putRevision(revision, tombstone, encoded);
        }

        @Override
        public void deleteRevision(Revision revision, boolean tombstone) {
            real.deleteRevision(revision, tombstone);
        }

        @Override
        public Bytes revision(Revision revision) {
            throw new AssertionError("a value was read");
        }

        @Override
        public void scanRevisions(long fromMain, long toMain, RevisionVisitor visitor) {
            throw new AssertionError("values were scanned");
        }

        @Override
        public void scanHeads(long fromMain, long toMain, Predicate<RevisionHead> visitor) {
            real.scanHeads(fromMain, toMain, head -> {
                scanned++;
                return visitor.test(head);
            });
        }
    }

    /** etcd's definition, over everything that was ever written. */
    private KeyspaceHash expected(long compacted, long revision) {
        return expected(compacted, revision, revision);
    }

    /** @param seenAt of the compacted puts, those count that are visible at this revision */
    private KeyspaceHash expected(long compacted, long revision, long seenAt) {
        Map<Bytes, Revision> newest = newestAt(seenAt);
        CRC32C crc = new CRC32C();
        crc.update(Bytes.utf8("key").unsafeArray());
        for (Written one : upTo(revision)) {
            if (one.revision().main() > compacted
                    || (!one.tombstone() && one.revision().equals(newest.get(one.key())))) {
                crc.update(RevisionCodec.encode(one.revision(), one.tombstone()).unsafeArray());
                crc.update(one.encoded().unsafeArray());
            }
        }
        return new KeyspaceHash((int) crc.getValue(), compacted, revision);
    }

    private List<Written> upTo(long revision) {
        return written.stream().filter(one -> one.revision().main() <= revision).toList();
    }

    private Map<Bytes, Revision> newestAt(long revision) {
        Map<Bytes, Revision> newest = new HashMap<>();
        upTo(revision).forEach(one -> newest.put(one.key(), one.revision()));
        return newest;
    }

    /** Puts or deletes {@code count} consecutive keys in one revision. */
    private void change(int first, int count, boolean deletes) {
        keyspace.begin();
        for (int i = first; i < first + count; i++) {
            if (deletes) {
                keyspace.delete(Bytes.utf8("k" + i));
            } else {
                keyspace.put(Bytes.utf8("k" + i), Bytes.wrap(new byte[i % 7]), i % 3);
            }
        }
        keyspace.end();
    }

    private void fill() {
        for (int i = 0; i < KEYS; i += 4) {
            change(i, 4, false);
        }
    }

    private void compactAndCompare(long revision) {
        long previous = keyspace.compactRevision();
        keyspace.compact(revision);
        assertThat(keyspace.hashOfCompaction(previous, revision)).isEqualTo(expected(previous, revision));
    }

    /** With unfinished deletions, compactions that are not hashed, and restarts. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    @Group.Units
    void randomHistoriesHashAsTheirBytesDo(long seed) {
        Random random = new Random(seed);
        fill();
        for (int round = 0; round < 20; round++) {
            for (int i = random.nextInt(4); i > 0; i--) {
                change(
                        random.nextInt(KEYS),
                        1 + random.nextInt(random.nextInt(5) == 0 ? 6000 : 3),
                        random.nextInt(3) == 0);
            }
            change(0, 1, false);
            long compacted = keyspace.compactRevision();
            long revision = Math.max(compacted + 1, keyspace.revision() - random.nextInt(3));
            assertThat(keyspace.hash(revision)).isEqualTo(expected(compacted, revision));
            if (random.nextInt(5) == 0) {
                keyspace.compact(revision);
            } else {
                compactAndCompare(revision);
            }
            keyspace.compactSome(random.nextInt(3) == 0 ? 1 : KEYS, revision);
            if (random.nextInt(10) == 0) {
                Keyspace.Compacted state = new Keyspace.Compacted(revision, keyspace.finishedCompactRevision());
                keyspace = Keyspace.open(store, state, (key, lease) -> {});
            }
        }
    }

    /** etcd takes each bump for a put of the empty key, which then survives every deletion. */
    @Test
    void ofSeveralBumpsOnlyTheNewestIsHashed() {
        fill();
        for (int bump = 0; bump < 3; bump++) {
            keyspace.bump(1000);
            compactAndCompare(keyspace.revision());
            change(KEYS - 1, 1, false);
            compactAndCompare(keyspace.revision());
        }
        long compacted = keyspace.compactRevision();
        keyspace = Keyspace.open(store, new Keyspace.Compacted(compacted, 0), (key, lease) -> {});
        assertThat(keyspace.hash(compacted)).isEqualTo(expected(compacted, compacted));

        change(0, KEYS, true);
        assertThat(keyspace.hash(compacted + 1)).isEqualTo(expected(compacted, compacted + 1));
    }

    /** So few keys that often none is left, or one is deleted and put again in the compacted revision. */
    @Test
    void fewKeysHashAndCompactAsDefinedWhileHashesAndDeletionsLag() {
        for (long seed = 0; seed < 300; seed++) {
            new KeyspaceHasherTest().runWithFewKeys(new Random(seed));
        }
    }

    private void runWithFewKeys(Random random) {
        Deque<Compact> hashing = new ArrayDeque<>();
        for (int step = 0; step < 80; step++) {
            long compacted = keyspace.compactRevision();
            long revision = Math.max(1, Math.max(compacted, keyspace.revision() - random.nextInt(3)));
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> changeFewKeys(random);
                case 3 -> {
                    if (revision > compacted) {
                        keyspace.compact(revision);
                        if (random.nextInt(5) > 0) {
                            hashing.add(new Compact(compacted, revision));
                        }
                    }
                }
                case 4 -> Optional.ofNullable(hashing.poll()).ifPresent(this::compareHashOf);
                case 5, 6 ->
                    keyspace.compactSome(
                            1 + random.nextInt(3),
                            hashing.isEmpty() ? compacted : hashing.element().previous());
                default -> {
                    if (random.nextInt(4) == 0) {
                        hashing.clear();
                        Keyspace.Compacted state =
                                new Keyspace.Compacted(compacted, keyspace.finishedCompactRevision());
                        keyspace = Keyspace.open(store, state, (key, lease) -> {});
                    }
                    long seenAt = keyspace.anySurvives(revision) ? revision : compacted;
                    assertThat(keyspace.hash(revision)).isEqualTo(expected(compacted, revision, seenAt));
                }
            }
        }
        for (boolean more = true; more; ) {
            more = keyspace.compactSome(1, keyspace.compactRevision());
        }
        assertOnlyKeptRevisionsAreStored();
    }

    private void changeFewKeys(Random random) {
        keyspace.begin();
        for (int i = random.nextInt(3); i >= 0; i--) {
            Bytes key = Bytes.utf8("k" + random.nextInt(3));
            if (random.nextBoolean()) {
                keyspace.delete(key);
            } else {
                keyspace.put(key, key, 0);
            }
        }
        keyspace.end();
    }

    private void compareHashOf(Compact compact) {
        long revision = compact.revision();
        boolean isAnyKept = keyspace.anySurvives(revision)
                || written.stream()
                        .anyMatch(one -> one.tombstone() && one.revision().main() == revision);
        assertThat(keyspace.hashOfCompaction(compact.previous(), revision))
                .isEqualTo(expected(compact.previous(), revision, isAnyKept ? revision : compact.previous()));
    }

    private void assertOnlyKeptRevisionsAreStored() {
        long compacted = keyspace.compactRevision();
        Map<Bytes, Revision> newest = newestAt(compacted);
        List<Revision> kept = written.stream()
                .filter(one -> one.revision().main() > compacted
                        || (one.revision().equals(newest.get(one.key()))
                                && (!one.tombstone() || one.revision().main() == compacted)))
                .map(Written::revision)
                .toList();
        List<Revision> stored = new ArrayList<>();
        store.scanHeads(0, Long.MAX_VALUE, head -> stored.add(head.revision()));
        assertThat(stored).isEqualTo(kept);
    }

    @Test
    void aCompactionRescansOnlyTheSegmentsThatChanged() {
        fill();
        for (int round = 0; round < 4; round++) {
            store.scanned = 0;
            change(REVISIONS_PER_SEGMENT + round, 1, false);
            compactAndCompare(keyspace.revision());
            keyspace.compactSome(KEYS, keyspace.compactRevision());
        }

        assertThat(store.scanned).isLessThan(KEYS / 2 + 10);
    }

    @Test
    void aCompactionThatWasNotHashedLeavesNoStaleSegment() {
        fill();
        for (int round = 0; round < 2; round++) {
            change(KEYS + round, 1, false);
            compactAndCompare(keyspace.revision());
        }
        change(0, 1, false);
        keyspace.compact(keyspace.revision());
        keyspace.compactSome(KEYS, keyspace.compactRevision());
        change(KEYS + 2, 1, false);

        compactAndCompare(keyspace.revision());
    }
}
