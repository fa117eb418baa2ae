package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.ReadOptions;
import org.junit.jupiter.api.io.TempDir;

/** The store's sealed tables, appended or copied, are LevelDB's: both drivers find every record in them. */
final class TablesAsLevelDbTest {
    private static final int BATCHES = 60;

    @TempDir
    Path directory;

    private final Random random = new Random(35);
    private final SortedMap<Bytes, Bytes> expected = new TreeMap<>();
    private final List<Bytes> removed = new ArrayList<>();

    @BothDrivers
    void aDriverScansAndGetsEveryRecord(LevelDriver driver) throws IOException {
        fill();
        Files.delete(directory.resolve("catalog"));
        Options options = new Options().compressionType(CompressionType.NONE).paranoidChecks(true);
        // LevelDB's own repair reads each table and writes a manifest for them. It moves aside what it cannot read.
        NativeLevelDb.require().factory(directory).repair(directory.toFile(), options);
        assertThat(directory.resolve("lost")).doesNotExist();

        ReadOptions verified = new ReadOptions().verifyChecksums(true);
        try (DB db = driver.factory(directory).open(directory.toFile(), options);
                DBIterator records = db.iterator(verified)) {
            List<Map.Entry<Bytes, Bytes>> found = new ArrayList<>();
            records.seekToFirst();
            records.forEachRemaining(
                    record -> found.add(Map.entry(Bytes.wrap(record.getKey()), Bytes.wrap(record.getValue()))));
            assertThat(found).containsExactlyElementsOf(expected.entrySet());
            expected.forEach((key, value) ->
                    assertThat(db.get(key.unsafeArray(), verified)).isEqualTo(value.unsafeArray()));
            assertThat(removed).isNotEmpty().allMatch(key -> db.get(key.unsafeArray(), verified) == null);
        }
    }

    /** Removes from the oldest tables and from the open one, so that defragmenting copies those and seals this. */
    private void fill() throws IOException {
        Tables.create(directory);
        try (Tables tables = Tables.open(directory, Fixtures.SMALL_TABLES.withoutSync());
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(directory))) {
            for (int main = 1; main <= BATCHES; main++) {
                for (int sub = 0; sub < 5; sub++) {
                    put(store, new Revision(main, sub), random.nextInt(5) == 0);
                }
                store.applied(main, 1);
                store.write(store.seal());
            }
            for (Bytes key : List.copyOf(expected.keySet())) {
                Revision revision = StoreFormat.revision(key.unsafeArray());
                if (revision.sub() == 4 && (revision.main() < BATCHES / 2 || revision.main() == BATCHES)) {
                    store.deleteRevision(revision, StoreFormat.isTombstone(key.unsafeArray()));
                    expected.remove(key);
                    removed.add(key);
                }
            }
            store.applied(BATCHES + 1, 1);
            store.write(store.seal());
            store.defragmentAll();
        }
    }

    /** Keys and values from empty to longer than a table. */
    private void put(TableStore store, Revision revision, boolean tombstone) {
        Bytes key = OpenDirectory.payload(random.nextLong(), 1 + random.nextInt(1 << random.nextInt(10)));
        Bytes value = OpenDirectory.payload(random.nextLong(), random.nextInt(1 << random.nextInt(18)));
        Bytes encoded = tombstone
                ? KeyValueCodec.encodeTombstone(key)
                : KeyValueCodec.encode(new KeyValue(key, 1, revision.main(), 1, value, 0));
        store.putRevision(revision, tombstone, encoded);
        expected.put(Bytes.wrap(StoreFormat.revisionKey(revision, tombstone)), encoded);
    }
}
