package dev.akkad.member.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.request.Request;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreWritesTest {
    private static final int BATCH_BYTES = 4 << 20;
    private static final long UNSTORED_BYTES_MAX = 10 << 20;

    @TempDir
    private Path directory;

    @Test
    void applyingResumesAfterOneBatchOfABacklog() throws IOException {
        try (DataDir data = DataDir.open(directory)) {
            data.found(new Identity(1, 1, "m"));
            try (TableStore store = data.openStore()) {
                Machine machine = Machine.open(store, new MachineSettings(128, 0, 1));
                WriteBehind batches =
                        new WriteBehind(store, () -> Long.MAX_VALUE, MemberContexts.STANDING, new MemberMeters());
                TestInbox<RaftCommand> raft = TestInbox.create();
                StoreWrites writes = new StoreWrites(
                        store,
                        machine,
                        batches,
                        new StoreSchedule(MemberContexts.STANDING, UNSTORED_BYTES_MAX, delay -> {}),
                        TestInbox.<StoreWriter.Write>create().getRef(),
                        UNSTORED_BYTES_MAX,
                        raft.getRef());
                Bytes value = Bytes.wrap(new byte[BATCH_BYTES]);
                for (long index = 1; index <= 3; index++) {
                    machine.apply(index, 1, new Request.Put(Bytes.utf8("k"), value, 0, false, false, false));
                    machine.applied();
                }
                writes.applied();
                assertThat(raft.hasMessages()).isFalse();

                List<RaftCommand> meanwhile = new ArrayList<>();
                long durable = batches.writeAll(index -> {
                            writes.advanced(index);
                            meanwhile.addAll(raft.getAllReceived());
                        })
                        .orElseThrow();

                assertThat(meanwhile)
                        .containsExactly(
                                new RaftCommand.StoreDurable(1),
                                new RaftCommand.Applied(3, 1),
                                new RaftCommand.StoreDurable(2));
                assertThat(durable).isEqualTo(3);
            }
        }
    }
}
