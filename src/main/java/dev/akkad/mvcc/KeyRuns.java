package dev.akkad.mvcc;

import dev.akkad.base.Checks;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Sorts more histories than would fit into the heap as objects. Each run of them is sorted and packed, and at the end
 * the runs are merged. A key may be in several runs, with its later revisions in the later ones.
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
            int byKey = head.key().compareTo(other.head.key());
            return byKey != 0 ? byKey : Integer.compare(number, other.number);
        }
    }

    private final Queue<Run> runs = new PriorityQueue<>();

    /** Adds the histories of the next revisions, one for each key. Sorts the array in place. */
    void add(KeyHistory[] histories) {
        KeySort.sort(histories);
        if (histories.length > 0) {
            runs.add(new Run(runs.size(), KeyLeaves.of(histories)));
        }
    }

    /** Passes on the whole history of each key, in key order. @param last the final run, which may be the only one */
    void merge(KeyHistory[] last, Consumer<KeyHistory> sink) {
        if (runs.isEmpty()) {
            KeySort.sort(last);
            Arrays.asList(last).forEach(sink);
        } else {
            add(last);
        }
        while (!runs.isEmpty()) {
            KeyHistory history = take();
            while (!runs.isEmpty() && runs.element().head.key().equals(history.key())) {
                if (!history.extend(take())) {
                    throw Checks.violation("a stored version of %s does not follow the one before", history.key());
                }
            }
            sink.accept(history);
        }
    }

    private KeyHistory take() {
        Run run = runs.remove();
        KeyHistory history = run.head;
        if (run.advance()) {
            runs.add(run);
        }
        return history;
    }
}
