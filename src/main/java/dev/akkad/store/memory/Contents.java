package dev.akkad.store.memory;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.level.Checksums;
import dev.akkad.store.records.Buckets;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.records.CopiedRecords;
import dev.akkad.store.table.Row;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The contents of a store at one applied index. Scans may run while it changes. */
final class Contents {

    private static final int RECORD_BYTES = 18;

    private final ConcurrentNavigableMap<Revision, Row> revisions = new ConcurrentSkipListMap<>();
    final Buckets buckets = new Buckets(Map.of());
    private volatile long index;
    private volatile long term;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong removals = new AtomicLong();

    Contents copy() {
        Contents copy = new Contents();
        copy.revisions.putAll(revisions);
        for (Bucket bucket : Bucket.values()) {
            copy.bucket(bucket).putAll(bucket(bucket));
        }
        copy.index = index;
        copy.term = term;
        copy.bytes.set(bytes.get());
        return copy;
    }

    ConcurrentNavigableMap<Revision, Row> revisions() {
        return revisions;
    }

    Map<Bytes, Bytes> bucket(Bucket bucket) {
        return buckets.map(bucket);
    }

    long index() {
        return index;
    }

    long term() {
        return term;
    }

    /** Bytes of all records. */
    long bytes() {
        return bytes.get();
    }

    /** How many revisions have been removed from this object. */
    long removals() {
        return removals.get();
    }

    void applied(long toIndex, long inTerm) {
        index = toIndex;
        term = inTerm;
    }

    void put(Row stored) {
        count(revisions.put(stored.revision(), stored), -1);
        count(stored, 1);
    }

    void remove(Revision revision) {
        count(revisions.remove(revision), -1);
        removals.incrementAndGet();
    }

    private void count(@Nullable Row stored, int sign) {
        if (stored != null) {
            bytes.addAndGet(sign * (long) (RECORD_BYTES + stored.value().length()));
        }
    }

    void put(Bucket bucket, Bytes key, Bytes value) {
        remove(bucket, key);
        bucket(bucket).put(key, value);
        bytes.addAndGet(1L + key.length() + value.length());
    }

    void remove(Bucket bucket, Bytes key) {
        Bytes before = bucket(bucket).remove(key);
        if (before != null) {
            bytes.addAndGet(-1L - key.length() - before.length());
        }
    }

    CheckpointStore.EtcdFile etcdFile() {
        return new CopiedRecords(index, term, revisions.values(), buckets).etcdFile();
    }

    /** Serializes the contents, with a trailing checksum. */
    byte[] encode() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (DataOutputStream data = new DataOutputStream(out)) {
            data.writeLong(index);
            data.writeLong(term);
            data.writeInt(revisions.size());
            for (Row row : revisions.values()) {
                data.writeLong(row.revision().main());
                data.writeLong(row.revision().sub());
                data.writeBoolean(row.tombstone());
                write(data, row.value());
            }
            for (Bucket bucket : Bucket.values()) {
                Map<Bytes, Bytes> records = bucket(bucket);
                data.writeInt(records.size());
                for (Map.Entry<Bytes, Bytes> entry : records.entrySet()) {
                    write(data, entry.getKey());
                    write(data, entry.getValue());
                }
            }
            data.writeInt(Checksums.crc32c(out.toByteArray(), 0, out.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    static Contents decode(byte[] encoded) throws IOException {
        Contents contents = new Contents();
        try (DataInputStream data = new DataInputStream(new ByteArrayInputStream(encoded))) {
            contents.applied(data.readLong(), data.readLong());
            for (int i = data.readInt(); i > 0; i--) {
                Revision revision = new Revision(data.readLong(), data.readLong());
                contents.put(new Row(revision, data.readBoolean(), read(data)));
            }
            for (Bucket bucket : Bucket.values()) {
                for (int i = data.readInt(); i > 0; i--) {
                    contents.put(bucket, read(data), read(data));
                }
            }
            if (data.readInt() != Checksums.crc32c(encoded, 0, encoded.length - Integer.BYTES)
                    || data.available() > 0) {
                throw new IOException("the snapshot is damaged");
            }
            return contents;
        } catch (RuntimeException e) {
            throw new IOException("the snapshot is damaged: " + e, e);
        }
    }

    private static void write(DataOutputStream data, Bytes bytes) throws IOException {
        data.writeInt(bytes.length());
        data.write(bytes.unsafeArray());
    }

    private static Bytes read(DataInputStream data) throws IOException {
        int length = data.readInt();
        if (length < 0 || length > data.available()) {
            throw new IOException("the snapshot is cut short");
        }
        return Bytes.wrap(data.readNBytes(length));
    }
}
