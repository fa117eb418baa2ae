package dev.akkad.tools.backup;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.bolt.BoltFile;
import dev.akkad.tools.daemon.Workspace;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The base of a history in a local file. */
record LocalSnapshot(SnapshotFile file, Workspace workspace) implements History.Base {
    @Override
    public long load(Heads heads, Map<String, SortedMap<Bytes, Bytes>> buckets) throws IOException {
        BoltFile database = file.database();
        for (String name : database.buckets()) {
            if (!name.equals(Bucket.REVISIONS_NAME)) {
                SortedMap<Bytes, Bytes> records = new TreeMap<>();
                database.scan(name, (key, value) -> records.put(Bytes.wrap(key), Bytes.wrap(value)));
                buckets.put(name, records);
            }
        }
        long[] read = {0};
        long[] revision = {Keyspace.EMPTY_REVISION};
        database.locate(Bucket.REVISIONS_NAME, (key, value, position) -> {
            heads.add(key, value, position);
            revision[0] = RevisionCodec.decode(Bytes.wrap(key)).main();
            read[0] += value.length;
            workspace.progress("reading the snapshot", read[0], database.bytes());
        });
        return revision[0];
    }

    @Override
    public void scan(Heads heads, BoltFile.Visitor visitor) throws IOException {
        file.database().scan(Bucket.REVISIONS_NAME, visitor);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
