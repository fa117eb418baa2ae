package dev.akkad.machine.storage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.storage.MachineStore.Bucket;

/** Persists the compact revision: once when a compaction is applied, and again when its deletions are finished. */
public final class CompactionRecords {
    private static final Bytes SCHEDULED = Bytes.utf8("scheduledCompactRev");
    private static final Bytes FINISHED = Bytes.utf8("finishedCompactRev");

    private final MachineStore store;

    public CompactionRecords(MachineStore store) {
        this.store = store;
    }

    /** The compaction state to resume from after a restart. */
    public Keyspace.Compacted load() {
        long finished = load(FINISHED);
        return new Keyspace.Compacted(Math.max(load(SCHEDULED), finished), finished);
    }

    public void scheduled(long revision) {
        save(SCHEDULED, revision);
    }

    public void finished(long revision) {
        save(FINISHED, revision);
    }

    private long load(Bytes key) {
        Bytes encoded = store.get(Bucket.META, key);
        return encoded == null
                ? Keyspace.NEVER_COMPACTED
                : RevisionCodec.decode(encoded).main();
    }

    private void save(Bytes key, long revision) {
        store.put(Bucket.META, key, RevisionCodec.encode(new Revision(revision, 0)));
    }
}
