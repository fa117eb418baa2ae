package dev.akkad.tools.backup;

import dev.akkad.base.Bytes;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.store.Sha256Stream;
import dev.akkad.store.bolt.BoltFile;
import dev.akkad.tools.daemon.ScratchFile;
import dev.akkad.tools.daemon.Workspace;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A snapshot without the values of its keys. A restore must know the length of its result before the first byte. With
 * an index it does, and so reads the snapshot once, as a stream, without a temporary copy.
 */
public record SnapshotIndex(Repository repository, Name snapshot, Workspace workspace) {
    /**
     * Does nothing unless the file has its records in order, which etcd's rarely has.
     *
     * @param history of the snapshot alone
     */
    public void create(History history, Origin origin) throws IOException {
        if (!history.heads().areInFileOrder()) {
            return;
        }
        try (ScratchFile file = new ScratchFile(workspace.directory())) {
            write(history, file.out());
            Header header = origin.header()
                    .setRevision(snapshot.revision())
                    .setTime(snapshot.time().toEpochMilli())
                    .setContentBytes(file.channel().size())
                    .build();
            repository.create(snapshot.index(), header, out -> file.in().transferTo(out));
        }
    }

    /** @param history of the snapshot alone */
    void verify(History history) throws IOException {
        Sha256Stream sha = new Sha256Stream();
        write(history, new DataOutputStream(sha));
        byte[] expected = sha.digest();
        repository.read(snapshot.index(), sha);
        if (!Arrays.equals(expected, sha.digest())) {
            throw Repository.damaged(snapshot.index(), "it does not match its snapshot");
        }
    }

    private static void write(History history, DataOutputStream out) throws IOException {
        out.writeInt(history.buckets().size());
        for (Map.Entry<String, SortedMap<Bytes, Bytes>> bucket :
                history.buckets().entrySet()) {
            History.writePart(out, Bytes.utf8(bucket.getKey()).unsafeArray());
            out.writeInt(bucket.getValue().size());
            for (Map.Entry<Bytes, Bytes> record : bucket.getValue().entrySet()) {
                History.writePart(out, record.getKey().unsafeArray());
                History.writePart(out, record.getValue().unsafeArray());
            }
        }
        history.heads().writeTo(out);
    }

    /** Each scan of this history reads the snapshot from the storage, and may find damage only at its end. */
    History open() throws IOException {
        return History.of(new Streamed(), workspace);
    }

    private final class Streamed implements History.Base {
        private int records;
        private long position;

        @Override
        public long load(Heads heads, Map<String, SortedMap<Bytes, Bytes>> buckets) throws IOException {
            try (ScratchFile file = new ScratchFile(workspace.directory())) {
                // No length in it is trusted before the CRC is checked.
                if (repository.read(snapshot.index(), file.out()).getTime()
                        != snapshot.time().toEpochMilli()) {
                    throw Repository.damaged(snapshot.index(), "it does not match its snapshot");
                }
                DataInputStream in = file.in();
                for (int left = in.readInt(); left > 0; left--) {
                    buckets.put(Bytes.wrap(History.readPart(in)).utf8(), readBucket(in));
                }
                heads.readFrom(in);
            }
            records = heads.count();
            return snapshot.revision();
        }

        private static SortedMap<Bytes, Bytes> readBucket(DataInputStream in) throws IOException {
            SortedMap<Bytes, Bytes> bucket = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                bucket.put(Bytes.wrap(History.readPart(in)), Bytes.wrap(History.readPart(in)));
            }
            return bucket;
        }

        @Override
        public void scan(Heads heads, BoltFile.Visitor visitor) throws IOException {
            position = 0;
            repository.stream(
                    snapshot,
                    (header, in) -> heads.scan((number, head) -> {
                        if (number < records) {
                            read(in, head, visitor);
                        }
                    }));
        }

        private void read(DataInputStream in, Heads.Head head, BoltFile.Visitor visitor) throws IOException {
            byte[] key = head.storedKey();
            byte[] value = new byte[head.bytes()];
            in.skipNBytes(head.position() - position);
            if (!Arrays.equals(key, in.readNBytes(key.length))) {
                throw Repository.damaged(snapshot, "it does not match its index");
            }
            in.readFully(value);
            position = head.position() + key.length + value.length;
            visitor.visit(key, value);
        }

        @Override
        public void close() {}
    }
}
