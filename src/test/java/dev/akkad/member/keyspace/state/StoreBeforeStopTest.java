package dev.akkad.member.keyspace.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class StoreBeforeStopTest {

    private final MutableMachineState state = new MutableMachineState(() -> false);
    private final AtomicInteger hurries = new AtomicInteger();

    @Test
    void aStopWaitsForRemovalsAndHurriesTheirWrite() throws IOException {
        CheckpointStore store = new Disk(new DiskListener() {}).open().openStore();
        state.storeOpened(store);
        state.onStoreSoon(hurries::incrementAndGet);
        store.putRevision(new Revision(2, 0), false, Bytes.EMPTY);
        store.applied(1, 1);
        state.publishApplied(1);
        var underWay = store.seal();
        store.deleteRevision(new Revision(2, 0), false);
        store.applied(1, 1);

        CompletableFuture<Void> stored = state.storeBeforeStop();
        store.write(underWay);
        state.stored();

        assertThat(stored).isNotDone();
        assertThat(hurries).hasValue(2);

        store.write(store.seal());
        state.stored();

        assertThat(stored).isCompleted();
    }
}
