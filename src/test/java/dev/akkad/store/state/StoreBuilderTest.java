package dev.akkad.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.Fixtures;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.records.StoreView;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoreBuilderTest {
    @TempDir
    Path root;

    private Path store() {
        return root.resolve("store");
    }

    private StoreBuilder builder() throws IOException {
        return new StoreBuilder(store(), Fixtures.SMALL_TABLES, Fixtures.endlessSpace(root));
    }

    private static byte[] key(long main) {
        return StoreFormat.revisionKey(new Revision(main, 0), false);
    }

    /** Returns the keys and values of the store, in turns. */
    private List<Bytes> build(int revisions, int valueBytes) throws IOException {
        List<Bytes> records = new ArrayList<>();
        for (int main = 1; main <= revisions; main++) {
            byte[] value = new byte[valueBytes];
            Arrays.fill(value, (byte) main);
            records.addAll(List.of(Bytes.wrap(key(main)), Bytes.wrap(value)));
        }
        records.addAll(List.of(Bytes.wrap(StoreFormat.bucketKey(Bucket.AUTH, new byte[] {1})), Bytes.of(1)));
        var meta = new StoreFormat.Meta(
                7, 2, records.stream().mapToLong(Bytes::length).sum());
        records.addAll(0, List.of(Bytes.wrap(StoreFormat.metaKey()), Bytes.wrap(StoreFormat.encode(meta))));
        try (StoreBuilder builder = builder()) {
            for (int i = 0; i < records.size(); i += 2) {
                builder.record(records.get(i).unsafeArray(), records.get(i + 1).unsafeArray());
            }
            assertThat(builder.finish()).isEqualTo(meta);
        }
        return records;
    }

    /** Without a table, with an open one, with sealed ones only, with both, and with full indexes. */
    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "2, 70000", "25, 9000", "500, 1"})
    void theRecordsAreReadBack(int revisions, int valueBytes) throws IOException {
        List<Bytes> records = build(revisions, valueBytes);

        List<Bytes> read = new ArrayList<>();
        try (Tables tables = Fixtures.tables(store());
                StoreView view = new TableView(tables.view())) {
            while (view.next()) {
                read.addAll(List.of(Bytes.wrap(view.key()), Bytes.wrap(view.value())));
            }
        }
        assertThat(read).isEqualTo(records);
    }

    /** Taken for a torn write, it would leave a store at the snapshot's index that lacks its last records. */
    @Test
    void aCatalogThatIsCutShortIsDamage() throws IOException {
        build(5, 1 << 20);
        Path catalog = store().resolve("catalog");
        byte[] whole = Files.readAllBytes(catalog);

        Files.write(catalog, Arrays.copyOf(whole, whole.length - 1));

        assertThatThrownBy(() -> Fixtures.tables(store()).close()).isInstanceOf(DamagedException.class);
    }

    @ParameterizedTest
    @CsvSource({"1", "70000"})
    void revisionsOutOfOrderAreRefusedWithinAndBetweenTables(int valueBytes) throws IOException {
        try (StoreBuilder builder = builder()) {
            builder.record(key(5), new byte[valueBytes]);

            assertThatThrownBy(() -> {
                        builder.record(key(5), new byte[1]);
                        builder.finish();
                    })
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("revisions out of order");
        }
    }
}
