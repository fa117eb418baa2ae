package dev.akkad.store.memory;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.store.journal.JournalDamagedException;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.table.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of one member: journal, store and received snapshots. Once a new process opens it, the previous
 * process's accesses fail. Thread-safe: its monitor guards what is durable.
 */
public final class Disk {
    private final List<JournalLog.Record> records = new ArrayList<>();
    private final SortedMap<Long, Contents> received = new TreeMap<>();
    private final DiskListener listener;
    private DiskFaults faults = DiskFaults.NONE;
    private Contents store = new Contents();
    private long first = 1;
    private long rotten;
    private boolean wiped;
    private volatile @Nullable Object process;
    private volatile @Nullable MemoryStore writer;

    public Disk(DiskListener listener) {
        this.listener = listener;
    }

    public void faults(DiskFaults next) {
        faults = next;
    }

    /**
     * Marks one journal record as corrupt, so that a replay fails its checksum.
     *
     * @return false if the journal is empty
     */
    public synchronized boolean rot(long where) {
        if (records.isEmpty()) {
            return false;
        }
        rotten = first + Math.floorMod(where, records.size());
        return true;
    }

    /** Whether a journal record is corrupt. */
    public synchronized boolean isRotten() {
        return rotten > 0;
    }

    /** Replaces the disk with an empty one. */
    public synchronized void wipe() {
        records.clear();
        received.clear();
        store = new Contents();
        first = 1;
        wiped = true;
    }

    /** Makes this empty disk a copy of another, which nobody may write meanwhile. */
    public synchronized void fillFrom(Disk original) {
        records.addAll(original.records);
        original.received.forEach((index, contents) -> received.put(index, contents.copy()));
        store = original.store.copy();
        first = original.first;
    }

    /** Silently removes all records of one bucket from the store. */
    public synchronized void lose(MachineStore.Bucket bucket) {
        List.copyOf(store.bucket(bucket).keySet()).forEach(key -> store.remove(bucket, key));
    }

    /** Writes a record straight into the store, as the restore of a snapshot does. */
    public synchronized void restore(MachineStore.Bucket bucket, Bytes key, Bytes value) {
        store.put(bucket, key, value);
    }

    /** The same for a revision. */
    public synchronized void restore(Row row) {
        store.put(row);
    }

    public synchronized @Nullable Bytes stored(MachineStore.Bucket bucket, Bytes key) {
        return store.bucket(bucket).get(key);
    }

    public synchronized Lineage lineage() {
        return LineageRecords.stored(key -> stored(MachineStore.Bucket.META, key));
    }

    public synchronized long storedIndex() {
        return store.index();
    }

    public synchronized @Nullable Row row(Revision revision) {
        return store.revisions().get(revision);
    }

    /** Silently replaces the payload of every journal record; the checksums still match. */
    public synchronized void rewriteJournal(UnaryOperator<Bytes> rewrite) {
        records.replaceAll(old -> new JournalLog.Record(old.sequence(), old.raftIndex(), rewrite.apply(old.payload())));
    }

    /** Whether it was ever wiped. */
    public boolean isWiped() {
        return wiped;
    }

    /** A new process takes the directory over. */
    public synchronized DataDirectory open() {
        Object mine = new Object();
        process = mine;
        return new DataDirectory(this, mine);
    }

    /** The process is gone. */
    public synchronized void letGo() {
        process = null;
        writer = null;
    }

    @SuppressWarnings("ReferenceEquality")
    void require(Object by) throws IOException {
        if (by != process) {
            throw new IOException("the disk belongs to another process now");
        }
    }

    DiskFaults faults() {
        return faults;
    }

    DiskListener listener() {
        return listener;
    }

    synchronized long firstSequence() {
        return first;
    }

    synchronized long lastSequence() {
        return first + records.size() - 1;
    }

    synchronized void append(List<JournalLog.Record> batch, long compactedTo) {
        int before = records.size();
        records.addAll(batch);
        int gone = 0;
        while (compactedTo > 0 && gone < before && records.get(gone).raftIndex() <= compactedTo) {
            gone++;
        }
        records.subList(0, gone).clear();
        first += gone;
        listener.journaled(batch);
    }

    synchronized List<JournalLog.Record> records() throws IOException {
        if (isRotten()) {
            throw new JournalDamagedException("journal record " + rotten + " has another checksum");
        }
        return List.copyOf(records);
    }

    synchronized MemoryStore openStore(Object by) throws IOException {
        require(by);
        MemoryStore opened = new MemoryStore(this, by, store);
        writer = opened;
        listener.opened(store.index());
        return opened;
    }

    boolean isWriter(MemoryStore candidate) {
        return writer == candidate;
    }

    synchronized Contents store() {
        return store;
    }

    synchronized void receive(long index, Contents contents) {
        received.put(index, contents);
        listener.received(index);
    }

    synchronized void adopt(long index) throws IOException {
        Contents adopted = received.remove(index);
        if (adopted == null) {
            throw new IOException("no snapshot of index " + index + " was received");
        }
        writer = null;
        store = adopted;
        listener.stored(index);
    }

    synchronized void discard(Set<Long> wanted) {
        received.keySet().removeIf(index -> !wanted.contains(index));
    }
}
