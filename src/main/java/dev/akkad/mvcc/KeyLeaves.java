package dev.akkad.mvcc;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Packs sorted histories into as many leaves as they need. Only leaves that are never searched may repeat a key. */
final class KeyLeaves {
    private final List<KeyLeaf> leaves = new ArrayList<>();
    private KeyLeaf.@Nullable Builder open;

    static List<KeyLeaf> of(KeyHistory... ascending) {
        KeyLeaves leaves = new KeyLeaves();
        for (KeyHistory history : ascending) {
            leaves.add(history);
        }
        return leaves.finish();
    }

    void add(KeyHistory history) {
        if (open == null) {
            open = new KeyLeaf.Builder();
        }
        open.add(history);
        if (open.isFull()) {
            close();
        }
    }

    List<KeyLeaf> finish() {
        close();
        return leaves;
    }

    private void close() {
        if (open != null) {
            leaves.add(open.build());
            open = null;
        }
    }
}
