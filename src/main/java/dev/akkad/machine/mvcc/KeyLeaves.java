package dev.akkad.machine.mvcc;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Packs sorted keys into as many leaves as they need. Only leaves that are never searched may repeat a key. */
final class KeyLeaves {
    private final UnsettledKeys unsettled;
    private final Consumer<FilledLeaf> sink;
    private KeyLeaf.@Nullable Builder open;

    KeyLeaves(UnsettledKeys unsettled, Consumer<FilledLeaf> sink) {
        this.unsettled = unsettled;
        this.sink = sink;
    }

    void add(KeyPiece piece) {
        if (open == null) {
            open = new KeyLeaf.Builder(unsettled);
        }
        open.add(piece);
        if (open.isFull()) {
            flush();
        }
    }

    void add(FilledLeaf whole) {
        flush();
        sink.accept(whole);
    }

    /** Passes on the leaf that is being filled. */
    void flush() {
        if (open != null) {
            sink.accept(open.build());
            open = null;
        }
    }
}
