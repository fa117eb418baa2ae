package dev.akkad.machine.mvcc;

import dev.akkad.base.Checks;
import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sorts more histories than would fit into the heap as objects. Each run of them is sorted and packed, and at the end
 * the runs are merged. A key may come in several pieces, which must be added in the order of their revisions.
 *
 */
final class KeyRuns {
    /** It lets go of each leaf that it has read, so that merging needs little more memory than its result. */
    private final class Run implements Comparable<Run> {
        private final int number;
        private final Queue<KeyLeaf> leaves;
        private final KeyPiece head = new KeyPiece();
        private PackedKeys.Cursor leaf;

        Run(int number, Queue<KeyLeaf> ascending) {
            this.number = number;
            this.leaves = ascending;
            this.leaf = nextLeaf();
            advance();
        }

        private PackedKeys.Cursor nextLeaf() {
            packedBytes -= leaves.element().heapBytes();
            return leaves.remove().cursor();
        }

        /** Returns false at the end. */
        boolean advance() {
            while (!leaf.nextInto(head)) {
                if (leaves.isEmpty()) {
                    return false;
                }
                leaf = nextLeaf();
            }
            return true;
        }

        @Override
        public int compareTo(Run other) {
            int byKey = head.compareKeys(other.head);
            return byKey != 0 ? byKey : Integer.compare(number, other.number);
        }
    }

    private final long runBytes;
    private final UnsettledKeys unsettled;
    private final KeyBatch batch = new KeyBatch();
    private final Queue<Run> runs = new PriorityQueue<>();
    private long packedBytes;

    /** @param runBytes the memory in which one run is sorted */
    KeyRuns(long runBytes, UnsettledKeys unsettled) {
        this.unsettled = unsettled;
        this.runBytes = runBytes;
    }

    void add(KeyPiece piece) {
        batch.add(piece);
        if (batch.bytes() >= runBytes) {
            endRun();
        }
    }

    /** Of the runs that are packed and not yet merged. */
    long heapBytes() {
        return packedBytes;
    }

    private void endRun() {
        addRun(batch::drain, () -> {});
    }

    /** Merges the runs so far into one, which holds each key and each shared prefix only once. */
    void consolidate(Runnable afterEachLeaf) {
        addRun(this::merge, afterEachLeaf);
    }

    private void addRun(Consumer<Consumer<KeyPiece>> sorted, Runnable afterEachLeaf) {
        Queue<KeyLeaf> ascending = new ArrayDeque<>();
        KeyLeaves leaves = new KeyLeaves(unsettled, filled -> {
            ascending.add(filled.leaf());
            packedBytes += filled.leaf().heapBytes();
            afterEachLeaf.run();
        });
        sorted.accept(leaves::add);
        leaves.flush();
        if (!ascending.isEmpty()) {
            runs.add(new Run(runs.size(), ascending));
        }
    }

    /** Passes on the whole history of each key, in key order. */
    void merge(Consumer<KeyPiece> sink) {
        endRun();
        KeyPiece whole = new KeyPiece();
        for (Run run = runs.poll(); run != null; ) {
            run = join(run, whole);
            sink.accept(whole);
        }
    }

    /** Takes all pieces of the lowest key, and returns the run that has the next key. */
    private @Nullable Run join(Run lowest, KeyPiece whole) {
        whole.copyFrom(lowest.head);
        Run run = lowestAfter(lowest);
        if (run == null || whole.compareKeys(run.head) != 0) {
            return run;
        }
        KeyHistory history = whole.history(unsettled);
        for (; run != null && whole.compareKeys(run.head) == 0; run = lowestAfter(run)) {
            whole.detach(unsettled);
            if (!history.extend(run.head.history(unsettled))) {
                throw Checks.violation("a stored version of %s does not follow the one before", history.key());
            }
            whole.handle = run.head.handle;
        }
        whole.setHistory(history, unsettled);
        return run;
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
