package dev.akkad.mvcc;

import dev.akkad.base.Checks;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sorts more histories than would fit into the heap as objects. Each run of them is sorted and packed, and at the end
 * the runs are merged. A key may come in several pieces, which must be added in the order of their revisions.
 */
final class KeyRuns {
    /** It lets go of each leaf that it has read, so that merging needs little more memory than its result. */
    private static final class Run implements Comparable<Run> {
        private final int number;
        private final Queue<KeyLeaf> leaves;
        private Iterator<KeyHistory> leaf;
        private KeyHistory head;

        Run(int number, List<KeyLeaf> ascending) {
            this.number = number;
            this.leaves = new ArrayDeque<>(ascending);
            this.leaf = leaves.remove().histories().iterator();
            this.head = leaf.next();
        }

        /** Returns false at the end. */
        boolean advance() {
            if (!leaf.hasNext()) {
                if (leaves.isEmpty()) {
                    return false;
                }
                leaf = leaves.remove().histories().iterator();
            }
            head = leaf.next();
            return true;
        }

        @Override
        public int compareTo(Run other) {
            int byKey = Arrays.compareUnsigned(head.keyBytes(), other.head.keyBytes());
            return byKey != 0 ? byKey : Integer.compare(number, other.number);
        }
    }

    private final long runBytes;
    private final KeyBatch batch = new KeyBatch();
    private final Queue<Run> runs = new PriorityQueue<>();

    /** @param runBytes the memory in which one run is sorted */
    KeyRuns(long runBytes) {
        this.runBytes = runBytes;
    }

    void add(KeyHistory piece) {
        batch.add(piece);
        if (batch.bytes() >= runBytes) {
            endRun();
        }
    }

    private void endRun() {
        KeyLeaves leaves = new KeyLeaves();
        batch.drain(leaves::add);
        List<KeyLeaf> ascending = leaves.finish();
        if (!ascending.isEmpty()) {
            runs.add(new Run(runs.size(), ascending));
        }
    }

    /** Passes on the whole history of each key, in key order. */
    void merge(Consumer<KeyHistory> sink) {
        endRun();
        KeyHistory history = null;
        for (Run run = runs.poll(); run != null; run = lowestAfter(run)) {
            if (history == null) {
                history = run.head;
            } else if (!Arrays.equals(history.keyBytes(), run.head.keyBytes())) {
                sink.accept(history);
                history = run.head;
            } else if (!history.extend(run.head)) {
                throw Checks.violation("a stored version of %s does not follow the one before", history.key());
            }
        }
        if (history != null) {
            sink.accept(history);
        }
    }

    /** Keys that were written together are often neighbours, so a run stays out of the queue while it is the lowest. */
    private @Nullable Run lowestAfter(Run run) {
        if (!run.advance()) {
            return runs.poll();
        }
        if (runs.isEmpty() || run.compareTo(runs.element()) < 0) {
            return run;
        }
        Run lowest = runs.remove();
        runs.add(run);
        return lowest;
    }
}
