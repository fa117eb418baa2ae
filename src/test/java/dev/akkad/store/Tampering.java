package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.IdentityFile;
import dev.akkad.store.level.Directories;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.records.StoreView;
import dev.akkad.store.state.StoreBuilder;
import dev.akkad.store.state.TableView;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;

/** Alters a stopped member's data: every checksum still matches, so only comparison with peers reveals it. */
public final class Tampering {
    private Tampering() {}

    /** Gives the newest version of {@code key} in the store another value. */
    public static void changeValue(Path dataDirectory, String key, String value) {
        DataDirLayout layout = new DataDirLayout(dataDirectory);
        try {
            Path store = layout.store(IdentityFile.read(layout).store());
            Path copy = layout.incomingPartial(0);
            try (Tables tables = Tables.open(store, TableSettings.STANDARD);
                    StoreView view = new TableView(tables.view());
                    StoreBuilder builder =
                            new StoreBuilder(copy, TableSettings.STANDARD, Fixtures.endlessSpace(copy))) {
                byte[] newest = newest(view, Bytes.utf8(key));
                view.rewind();
                while (view.next()) {
                    builder.record(
                            view.key(), Arrays.equals(view.key(), newest) ? with(view.value(), value) : view.value());
                }
                builder.finish();
            }
            Directories.delete(store);
            Directories.rename(copy, store);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] newest(StoreView view, Bytes key) throws IOException {
        byte[] newest = {};
        while (view.next()) {
            if (StoreFormat.isRevisionKey(view.key())
                    && KeyValueCodec.decode(Bytes.wrap(view.value())).key().equals(key)) {
                newest = view.key();
            }
        }
        assertThat(newest).as("a version of %s in the store", key.utf8()).isNotEmpty();
        return newest;
    }

    private static byte[] with(byte[] encoded, String value) {
        KeyValue kv = KeyValueCodec.decode(Bytes.wrap(encoded));
        return KeyValueCodec.encode(new KeyValue(
                        kv.key(), kv.createRevision(), kv.modRevision(), kv.version(), Bytes.utf8(value), kv.lease()))
                .unsafeArray();
    }
}
