package dev.akkad.store.table;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;

/** A stored revision; {@code value} is its encoded key-value. */
public record Row(Revision revision, boolean tombstone, Bytes value) {
    public RevisionHead head() {
        return RevisionHead.of(revision, tombstone, value);
    }
}
