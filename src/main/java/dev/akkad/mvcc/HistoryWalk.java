package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.List;

/** One scan of the history, which groups the stored changes by main revision. */
final class HistoryWalk {
    private final Keyspace keyspace;
    private final RevisionStore store;
    private List<Event> group = new ArrayList<>();
    /** The first main revision not yet passed to the visitor. */
    private long next;

    private boolean stopped;
    private boolean compacted;

    HistoryWalk(Keyspace keyspace, RevisionStore store) {
        this.keyspace = keyspace;
        this.store = store;
    }

    /** @return false if the history was compacted before or during the scan */
    boolean walk(long fromMain, long toMain, HistoryVisitor visitor) {
        next = fromMain;
        store.scanRevisions(
                fromMain, toMain, (revision, tombstone, encoded) -> add(revision, tombstone, encoded, visitor));
        if (!stopped) {
            flush(visitor);
        }
        return !compacted && (stopped || next >= toMain || !isOvertaken());
    }

    /**
     * Whether a compaction has passed {@link #next}. Revisions have no gaps, so anything the scan missed was compacted.
     * The compact revision is raised before anything is deleted, so what was read before that is complete.
     */
    private boolean isOvertaken() {
        return keyspace.compactRevision() > next;
    }

    private boolean add(Revision revision, boolean tombstone, Bytes encoded, HistoryVisitor visitor) {
        if (!group.isEmpty() && group.get(0).revision().main() != revision.main()) {
            flush(visitor);
        }
        if (stopped) {
            return false;
        }
        if (KeyValueCodec.isBlank(encoded)) {
            return true;
        }
        KeyValue kv = tombstone ? KeyValueCodec.decodeWithoutValue(encoded) : KeyValueCodec.decode(encoded);
        group.add(tombstone ? Deleted.event(kv.key(), revision) : new Event(Event.Type.PUT, kv, revision));
        return true;
    }

    private void flush(HistoryVisitor visitor) {
        if (group.isEmpty()) {
            return;
        }
        long main = group.get(0).revision().main();
        compacted = isOvertaken();
        stopped = compacted || !visitor.visit(main, group);
        next = main + 1;
        group = new ArrayList<>();
    }
}
