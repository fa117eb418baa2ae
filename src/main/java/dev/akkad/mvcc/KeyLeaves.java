package dev.akkad.mvcc;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Packs sorted keys into as many leaves as they need. Only leaves that are never searched may repeat a key. */
final class KeyLeaves {
    private final List<KeyLeaf> leaves = new ArrayList<>();
    private final UnsettledKeys unsettled;
    private KeyLeaf.@Nullable Builder open;

    KeyLeaves(UnsettledKeys unsettled) {
        this.unsettled = unsettled;
    }

    void add(KeyPiece piece) {
        if (open == null) {
            open = new KeyLeaf.Builder(unsettled);
        }
        open.add(piece);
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
