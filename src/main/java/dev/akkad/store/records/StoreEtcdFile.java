package dev.akkad.store.records;

import static dev.akkad.base.Checks.require;

import dev.akkad.base.Bytes;
import dev.akkad.store.bolt.BoltLayout;
import dev.akkad.store.bolt.BoltWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The durable state as an etcd database file. The file's first pages state its length, so the same point-in-time view
 * is read twice: first the lengths of the values, to count the pages, then the values. Nothing is copied to disk, and
 * memory holds only one chunk and the largest record.
 */
public final class StoreEtcdFile implements CheckpointStore.EtcdFile {
    private final StoreView view;
    private final String clusterVersion;
    private final ByteQueue finished = new ByteQueue();
    private EtcdRecords records;
    private @Nullable BoltLayout layout;
    private String version = "";
    private boolean ended;

    /** @param clusterVersion that the file carries; empty = the stored one */
    public StoreEtcdFile(StoreView view, String clusterVersion) {
        this.view = view;
        this.clusterVersion = clusterVersion;
        this.records = new EtcdRecords(BoltWriter.measuring(), view.meta(), clusterVersion);
    }

    @Override
    public long index() {
        return view.meta().index();
    }

    @Override
    public synchronized boolean measure(int recordsMax) {
        try {
            view.requireOpen("copy");
            if (layout != null) {
                return true;
            }
            if (measureSome(recordsMax)) {
                return false;
            }
            BoltLayout measured = records.finish();
            version = records.storageVersion();
            view.rewind();
            // Readers ignore the transaction id, but it must be at least 1 in both meta pages.
            BoltWriter writer = BoltWriter.writing(measured, view.meta().index() + 2, finished::add);
            records = new EtcdRecords(writer, view.meta(), clusterVersion);
            layout = measured;
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @return whether there are more records */
    private boolean measureSome(int recordsMax) throws IOException {
        for (int i = 0; i < recordsMax; i++) {
            if (!view.nextLength()) {
                return false;
            }
            if (StoreFormat.isRevisionKey(view.key())) {
                records.measureRevision(view.key(), view.valueLength());
            } else {
                records.add(view.key(), view.value());
            }
        }
        return true;
    }

    @Override
    public synchronized long heapBytes() {
        return view.heapBytes();
    }

    @Override
    public long bytes() {
        return measured().bytes();
    }

    private BoltLayout measured() {
        if (layout == null) {
            throw new IllegalStateException("not measured yet");
        }
        return layout;
    }

    @Override
    public String storageVersion() {
        measured();
        return version;
    }

    @Override
    public synchronized @Nullable Bytes next(int bytesMax) {
        require(bytesMax > 0, "bytesMax: %d (expected: positive)", bytesMax);
        measured();
        try {
            view.requireOpen("copy");
            while (!ended && finished.length() < bytesMax) {
                if (view.next()) {
                    records.add(view.key(), view.value());
                } else {
                    records.finish();
                    ended = true;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return finished.poll(bytesMax);
    }

    @Override
    public synchronized void close() {
        try {
            view.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
