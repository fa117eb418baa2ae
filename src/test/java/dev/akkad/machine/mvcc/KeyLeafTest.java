package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Settling a key over its packed put. */
final class KeyLeafTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final long NEWEST = Long.MAX_VALUE - 1;

    /** Their numbers have other lengths, so a mixture of the two is neither. */
    private static final KeyVersion SHORT = new KeyVersion(KEY, new Revision(2, 0), 2, 1);

    private static final KeyVersion USUAL = new KeyVersion(KEY, new Revision(200_000_000, 100), 2, 10_000);
    private static final KeyVersion LONG = new KeyVersion(KEY, new Revision(1L << 60, 1 << 30), 2, 1L << 40);

    private final UnsettledKeys unsettled = new UnsettledKeys();
    private final LeafLevel level = new LeafLevel();
    private final KeyLeaf leaf = leafOf(SHORT);
    private final KeyTree tree = new KeyTree(level, unsettled);

    private KeyLeaf leafOf(KeyVersion put) {
        KeyLeaf.Builder builder = new KeyLeaf.Builder(unsettled);
        builder.add(KeyPiece.ofPackable(history(put)));
        FilledLeaf filled = builder.build();
        level.add(filled);
        return filled.leaf();
    }

    private static KeyHistory history(KeyVersion put) {
        KeyHistory history = KeyHistory.restored(KEY, put.revision(), false, put.createRevision(), put.version());
        history.resize(5_000);
        return history;
    }

    private void replaceBy(KeyVersion put) {
        int handle = unsettled.add(history(put));
        leaf.attach(KEY, handle);
        tree.settle(handle);
    }

    @Test
    void aUsualPutTakesThePlaceOfTheShortest() {
        replaceBy(USUAL);

        PackedKeys.Cursor at = leaf.cursor();
        assertThat(at.next() && !at.isAttached()).as("settled in this leaf").isTrue();

        assertThat(leaf.find(KEY, tree).versionAt(NEWEST)).isEqualTo(USUAL);
        assertThat(leaf.find(KEY, tree)).as("packed, and so a copy").isNotSameAs(leaf.find(KEY, tree));
        assertThat(leaf.countKeys(null, null, tree, USUAL.modRevision())).isOne();
        assertThat(leaf.countKeys(null, null, tree, USUAL.modRevision() - 1)).isZero();
    }

    @Test
    void aPutThatDoesNotFitGetsANewLeaf() {
        replaceBy(LONG);

        assertThat(tree.find(KEY)).isNotSameAs(tree.find(KEY));
        assertThat(tree.find(KEY).versionAt(NEWEST)).isEqualTo(LONG);
    }

    @Test
    void aReaderNeverSeesHalfOfAPut() {
        AtomicLong rounds = new AtomicLong();
        CompletableFuture<Void> reader = CompletableFuture.runAsync(
                () -> {
                    while (rounds.get() < 1_000_000) {
                        KeyVersion seen = leaf.find(KEY, tree).versionAt(NEWEST);
                        if (!SHORT.equals(seen) && !USUAL.equals(seen)) {
                            throw new AssertionError("read " + seen);
                        }
                    }
                },
                work -> new Thread(work).start());

        while (!reader.isDone()) {
            replaceBy(rounds.incrementAndGet() % 2 == 0 ? SHORT : USUAL);
        }

        assertThat(reader).isCompleted();
    }
}
