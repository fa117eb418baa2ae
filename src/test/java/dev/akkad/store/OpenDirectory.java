package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/** A data directory with its journal and its store, whose contents follow from their numbers. */
public final class OpenDirectory implements AutoCloseable {
    final DataDir directory;
    final LevelJournal journal;
    final TableStore store;

    OpenDirectory(Path path, DataDir.Settings settings) throws IOException {
        directory = DataDir.open(path, settings);
        directory.found(new Identity(1, 2, "m"));
        journal = directory.openJournal();
        store = directory.openStore();
    }

    public static Bytes payload(long number, int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(number).nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    void append(int bytes, long compactedTo) throws IOException {
        long next = journal.lastSequence() + 1;
        journal.append(List.of(new JournalLog.Record(next, next, payload(next, bytes))), compactedTo);
    }

    void stage(int bytes) {
        long next = store.appliedIndex() + 1;
        KeyValue kv = new KeyValue(Bytes.utf8("k"), 1, next, next, payload(next, bytes), 0);
        store.putRevision(new Revision(next, 0), false, KeyValueCodec.encode(kv));
        store.applied(next, 1);
    }

    void put(int count, int bytes) throws IOException {
        for (int i = 0; i < count; i++) {
            stage(bytes);
            store.write(store.seal());
        }
    }

    /** Reads all revisions, and checks each. */
    long revisions() {
        AtomicLong count = new AtomicLong();
        store.scanRevisions(0, Long.MAX_VALUE, (revision, tombstone, encoded) -> {
            Bytes value = KeyValueCodec.decode(encoded).value();
            assertThat(value.equals(payload(revision.main(), value.length())))
                    .as("%s", revision)
                    .isTrue();
            return count.incrementAndGet() > 0;
        });
        return count.get();
    }

    @Override
    public void close() throws IOException {
        store.close();
        journal.close();
        directory.close();
    }
}
