package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.mvcc.Revision;
import dev.akkad.store.table.Row;
import org.jspecify.annotations.Nullable;

/**
 * A record waiting to be written: a put, or a deletion if it has no value. Compared by identity, because the same key
 * may be staged again before the first record is durable.
 */
final class Staged {
    /** Approximate heap overhead of one staged record. */
    static final long OVERHEAD_BYTES = 96;

    private final byte[] key;
    private final @Nullable Bytes value;
    private final @Nullable Revision revision;

    private Staged(byte[] key, @Nullable Bytes value, @Nullable Revision revision) {
        this.key = key;
        this.value = value;
        this.revision = revision;
    }

    static Staged revision(Revision revision, boolean tombstone, @Nullable Bytes value) {
        return new Staged(StoreFormat.revisionKey(revision, tombstone), value, revision);
    }

    static Staged record(byte[] key, @Nullable Bytes value) {
        return new Staged(key, value, null);
    }

    byte[] key() {
        return key;
    }

    @Nullable
    Bytes value() {
        return value;
    }

    /** The revision, null for a record of a bucket. */
    @Nullable
    Revision revision() {
        return revision;
    }

    boolean isTombstone() {
        return StoreFormat.isTombstone(key);
    }

    /** Null unless this puts a revision. */
    @Nullable
    Row row() {
        return revision == null || value == null ? null : new Row(revision, isTombstone(), value);
    }

    /** Bytes that it adds to the live records. */
    long liveBytes() {
        return value == null ? 0 : key.length + (long) value.length();
    }

    /** Memory that it holds while it waits. */
    long heldBytes() {
        return OVERHEAD_BYTES + key.length + (value == null ? 0 : value.length());
    }
}
