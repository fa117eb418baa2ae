package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class CompactionTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");
    private static final Bytes C = Bytes.utf8("c");

    private final MemoryStore store = new MemoryStore();
    private final Keyspace keyspace = Keyspace.open(store, Keyspace.Compacted.NEVER, (key, lease) -> {});

    private void put(Bytes key) {
        keyspace.begin();
        keyspace.put(key, Bytes.utf8("v" + keyspace.revision()), 0);
        keyspace.end();
    }

    private void delete(Bytes key) {
        keyspace.begin();
        keyspace.delete(key);
        keyspace.end();
    }

    private List<String> stored() {
        List<String> stored = new ArrayList<>();
        store.scanRevisions(0, Long.MAX_VALUE, (revision, tombstone, encoded) -> {
            stored.add(revision.main() + (tombstone ? "t" : ""));
            return true;
        });
        return stored;
    }

    private void removeAll() {
        boolean more = true;
        while (more) {
            more = keyspace.compactSome(1, Long.MAX_VALUE);
        }
    }

    /** put a(2) a(3) b(4) delete b(5) put c(6) delete c(7) put a(8). */
    private void someHistory() {
        put(A);
        put(A);
        put(B);
        delete(B);
        put(C);
        delete(C);
        put(A);
    }

    @Test
    void theNewestPutBelowAndEverythingAboveStays() {
        someHistory();
        keyspace.compact(6);
        removeAll();
        assertThat(stored()).containsExactly("3", "6", "7t", "8");
    }

    @Test
    void aTombstoneExactlyAtTheRevisionStaysUntilTheNextOne() {
        someHistory();
        keyspace.compact(7);
        removeAll();
        assertThat(stored()).containsExactly("3", "7t", "8");
        keyspace.compact(8);
        removeAll();
        assertThat(stored()).containsExactly("8");
        assertThat(keyspace.finishedCompactRevision()).isEqualTo(8);
    }

    @Test
    void aCompactionIsVisibleAtOnceAndRemovesInSlices() {
        someHistory();
        keyspace.compact(8);
        assertThat(keyspace.compactRevision()).isEqualTo(8);
        assertThat(keyspace.finishedCompactRevision()).isEqualTo(-1);
        assertThat(stored()).hasSize(7);
        assertThat(keyspace.compactSome(2, Long.MAX_VALUE)).isTrue();
        assertThat(stored().size()).isBetween(4, 6);
        removeAll();
        assertThat(keyspace.finishedCompactRevision()).isEqualTo(8);
    }

    @Test
    void aLaterCompactionWaitsForTheOneUnderWay() {
        someHistory();
        keyspace.compact(4);
        keyspace.compactSome(1, Long.MAX_VALUE);
        keyspace.compact(8);
        assertThat(keyspace.compactRevision()).isEqualTo(8);
        removeAll();
        assertThat(stored()).containsExactly("8");
    }

    @Test
    void deletionsStopAtTheGivenCompaction() {
        someHistory();
        keyspace.compact(6);
        keyspace.compact(8);
        assertThat(keyspace.compactSome(100, 6)).isFalse();
        assertThat(stored()).containsExactly("3", "6", "7t", "8");
        assertThat(keyspace.finishedCompactRevision()).isEqualTo(6);
    }

    @Test
    void keysThatDidNotChangeCostNoSteps() {
        for (int i = 0; i < 1000; i++) {
            put(Bytes.utf8("k" + i));
        }
        put(Bytes.utf8("k500"));
        keyspace.compact(keyspace.revision());
        assertThat(keyspace.compactSome(2, Long.MAX_VALUE)).isFalse();
        assertThat(keyspace.removedRevisions()).isOne();
    }

    @Test
    void aKeyThatIsPutAgainWhileItsRevisionsAreDeletedStays() {
        put(A);
        put(A);
        delete(A);
        put(B);
        keyspace.compact(5);
        keyspace.compactSome(1, Long.MAX_VALUE);
        assertThat(stored()).containsExactly("3", "4t", "5");
        put(A);
        removeAll();
        assertThat(stored()).containsExactly("5", "6");
        assertThat(keyspace.get(A, 6)).isEqualTo(new KeyValue(A, 6, 6, 1, Bytes.utf8("v5"), 0));
    }

    @Test
    void aDeletedKeyThatIsPutAgainBeforeThePassReachesItLosesItsHistory() {
        put(A);
        put(B);
        delete(A);
        delete(B);
        put(C);
        keyspace.compact(6);
        keyspace.compactSome(1, Long.MAX_VALUE);
        assertThat(stored()).containsExactly("3", "5t", "6");
        put(B);
        removeAll();
        assertThat(stored()).containsExactly("6", "7");
    }

    @Test
    void anUnfinishedOneIsResumedAfterARestart() {
        someHistory();
        keyspace.compact(7);
        keyspace.compactSome(1, Long.MAX_VALUE);
        assertThat(stored()).containsExactly("2", "3", "6", "7t", "8");
        Keyspace again = Keyspace.open(store, new Keyspace.Compacted(7, -1), (key, lease) -> {});
        assertThat(again.finishedCompactRevision()).isLessThan(again.compactRevision());
        boolean more = true;
        while (more) {
            more = again.compactSome(1, Long.MAX_VALUE);
        }
        assertThat(stored()).containsExactly("3", "7t", "8");
        assertThat(again.get(A, 7)).isEqualTo(new KeyValue(A, 2, 3, 2, Bytes.utf8("v2"), 0));
    }

    @Test
    void historyFromTheRetainedRevisionIsWhole() {
        someHistory();
        keyspace.compact(7);
        assertThat(keyspace.retainedRevision()).isEqualTo(Keyspace.NEVER_COMPACTED);

        removeAll();

        List<Long> mains = new ArrayList<>();
        keyspace.events(
                new Revision(7, 0), 100, event -> mains.add(event.revision().main()));
        assertThat(keyspace.retainedRevision()).isEqualTo(7);
        assertThat(mains.stream().distinct()).containsExactly(7L, 8L);
    }

    @Test
    void aReaderCanTellAsSoonAsAnythingIsRemoved() {
        someHistory();
        keyspace.compact(7);

        keyspace.compactSome(1, Long.MAX_VALUE);

        assertThat(keyspace.retainedRevision()).isEqualTo(7);
    }

    /** One writer puts and compacts; readers at fixed revisions must see every key, or the compaction. */
    @Test
    void readersNeverSeeAPartialState() throws InterruptedException {
        int keys = 50;
        for (int i = 0; i < keys; i++) {
            put(Bytes.utf8("k" + i));
        }
        AtomicBoolean running = new AtomicBoolean(true);
        AtomicReference<String> complaint = new AtomicReference<>();
        Thread reader = new Thread(() -> {
            while (running.get() && complaint.get() == null) {
                complaint.compareAndSet(null, readOnce(keys));
            }
        });
        reader.start();
        Random random = new Random(7);
        for (int i = 0; i < 40_000 && complaint.get() == null; i++) {
            put(Bytes.utf8("k" + random.nextInt(keys)));
            if (i % 97 == 0) {
                keyspace.compact(keyspace.revision() - random.nextInt(50));
            }
            keyspace.compactSome(2, Long.MAX_VALUE);
        }
        running.set(false);
        reader.join();
        assertThat(complaint.get()).isNull();
    }

    private String readOnce(int keys) {
        long compacted = keyspace.compactRevision();
        long revision = keyspace.revision();
        List<KeyVersion> found = new ArrayList<>();
        keyspace.visit(new KeyRange(Bytes.of(0), KeyRange.OPEN_END), revision, found::add);
        long loaded =
                found.stream().map(keyspace::load).filter(kv -> kv != null).count();
        boolean late = found.stream().anyMatch(version -> version.modRevision() > revision);
        if (keyspace.compactRevision() != compacted) {
            return null;
        }
        return loaded != keys || late ? loaded + " of " + keys + " at " + revision : null;
    }
}
