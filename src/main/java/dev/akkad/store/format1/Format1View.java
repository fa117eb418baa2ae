package dev.akkad.store.format1;

import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.LevelCursor;
import dev.akkad.store.level.LevelFiles;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.records.StoreView;
import java.io.IOException;
import java.nio.file.Path;

/** The records of a store of format 1, which is one LevelDB. No driver opens it, so its files stay as they are. */
public final class Format1View implements StoreView {
    private final LevelFiles files;
    private final StoreFormat.Meta meta;
    private LevelCursor cursor;

    public Format1View(Path directory) throws IOException {
        this(directory, LevelFiles.verify(directory));
    }

    Format1View(Path directory, LevelFiles files) throws IOException {
        this.files = files;
        try (LevelCursor first = files.cursor()) {
            boolean hasMeta = first.next() && StoreFormat.isMetaKey(first.key());
            StoreFormat.Meta found = hasMeta ? StoreFormat.decodeMeta(first.value()) : StoreFormat.Meta.EMPTY;
            if (found == null) {
                throw new DamagedException("store " + directory + " is damaged: its meta record is unreadable");
            }
            meta = found;
        }
        cursor = files.cursor();
    }

    @Override
    public StoreFormat.Meta meta() {
        return meta;
    }

    @Override
    public boolean next() throws IOException {
        return cursor.next();
    }

    @Override
    public byte[] key() {
        return cursor.key();
    }

    @Override
    public byte[] value() {
        return cursor.value();
    }

    @Override
    public void rewind() throws IOException {
        cursor.close();
        cursor = files.cursor();
    }

    @Override
    public void close() throws IOException {
        cursor.close();
    }
}
