package dev.akkad.tools.backup;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.store.bolt.BoltFile;
import dev.akkad.tools.daemon.ScratchFile;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The records of a history without their values, on disk and numbered from 0. Finds the superseded ones. The encoding
 * is part of a stored {@link SnapshotIndex}.
 */
final class Heads implements Closeable {
    private static final int KEY_OVERHEAD_BYTES = 128;
    private static final int FIXED_BYTES = 2 * Integer.BYTES + 5 * Long.BYTES + 1;

    /**
     * @param bytes length of the stored value
     * @param position in the snapshot file, or {@link BoltFile#NO_POSITION}
     */
    record Head(Revision revision, boolean isTombstone, long version, long lease, int bytes, long position, Bytes key) {
        byte[] storedKey() {
            return RevisionCodec.encode(revision, isTombstone).unsafeArray();
        }

        boolean supersedes() {
            return isTombstone || version > 1;
        }
    }

    @FunctionalInterface
    interface Visitor {
        void visit(int number, Head head) throws IOException;
    }

    private final ScratchFile file;
    private final long memoryBytes;
    private int count;

    Heads(ScratchFile file, long memoryBytes) {
        this.file = file;
        this.memoryBytes = memoryBytes;
    }

    /** Adds a record of etcd's bucket {@code key}. */
    void add(byte[] key, byte[] value, long position) throws IOException {
        Revision revision = RevisionCodec.decode(Bytes.wrap(key));
        boolean isTombstone = RevisionCodec.isTombstone(Bytes.wrap(key));
        KeyValue kv = KeyValueCodec.decodeWithoutValue(Bytes.wrap(value));
        ByteBuffer head = ByteBuffer.allocate(FIXED_BYTES + kv.key().length())
                .putInt(kv.key().length())
                .putLong(revision.main())
                .putLong(revision.sub())
                .put((byte) (isTombstone ? 1 : 0))
                .putLong(kv.version())
                .putLong(kv.lease())
                .putInt(value.length)
                .putLong(position)
                .put(kv.key().unsafeArray());
        file.out().write(head.array());
        count = Math.incrementExact(count);
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(count);
        file.in().transferTo(out);
    }

    void readFrom(DataInputStream in) throws IOException {
        count += in.readInt();
        in.transferTo(file.out());
    }

    /** Whether there are records, and one sequential read of the snapshot file meets them in order. */
    boolean areInFileOrder() throws IOException {
        long[] last = {0};
        scan((number, head) -> last[0] = head.position() > last[0] ? head.position() : Long.MAX_VALUE);
        return count > 0 && last[0] != Long.MAX_VALUE;
    }

    int count() {
        return count;
    }

    void scan(Visitor visitor) throws IOException {
        DataInputStream in = file.in();
        byte[] fixed = new byte[FIXED_BYTES];
        for (int number = 0; number < count; number++) {
            in.readFully(fixed);
            ByteBuffer head = ByteBuffer.wrap(fixed);
            byte[] key = new byte[head.getInt()];
            in.readFully(key);
            visitor.visit(
                    number,
                    new Head(
                            new Revision(head.getLong(), head.getLong()),
                            head.get() == 1,
                            head.getLong(),
                            head.getLong(),
                            head.getInt(),
                            head.getLong(),
                            Bytes.wrap(key)));
        }
    }

    /** The records that an update or a delete in the revisions {@code first} to {@code last} supersedes. */
    BitSet superseded(long first, long last) throws IOException {
        BitSet superseded = new BitSet(count);
        for (int from = 0; from < count; ) {
            Updates updates = new Updates(from, first, last);
            scan(updates);
            if (!updates.newest.isEmpty()) {
                scan((number, head) -> {
                    if (number < updates.newest.getOrDefault(head.key(), 0)) {
                        superseded.set(number);
                    }
                });
            }
            from = updates.next;
        }
        return superseded;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** The newest update or delete of each key, among as many records as fit into memory. */
    private final class Updates implements Visitor {
        private final Map<Bytes, Integer> newest = new HashMap<>();
        private final long first;
        private final long last;
        private int next;
        private long bytes;

        Updates(int from, long first, long last) {
            this.next = from;
            this.first = first;
            this.last = last;
        }

        @Override
        public void visit(int number, Head head) {
            if (number == next && bytes <= memoryBytes) {
                next++;
                long main = head.revision().main();
                if (head.supersedes() && main >= first && main <= last && newest.put(head.key(), number) == null) {
                    bytes += KEY_OVERHEAD_BYTES + head.key().length();
                }
            }
        }
    }
}
