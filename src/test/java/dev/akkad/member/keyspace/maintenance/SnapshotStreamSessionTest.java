package dev.akkad.member.keyspace.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.SnapshotStreamCommand;
import dev.akkad.member.runtime.protocol.SnapshotStreamHandle;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SnapshotStreamSessionTest {
    private final MemberContext member = MemberContexts.of(1, List.of());
    private final SnapshotStreamHandle handle = new SnapshotStreamHandle(new Nobody(), closed -> {});

    private BehaviorTestKit<SnapshotStreamCommand> started() {
        return BehaviorTestKit.create(
                SnapshotStreamSession.create(member.env(), member.machineState(), handle, () -> {}));
    }

    /** Its spawner may be delayed for as long as the copy takes to open. */
    @Test
    void aRunningSessionIsReachableWithoutItsSpawner() {
        BehaviorTestKit<SnapshotStreamCommand> session = started();

        handle.next();

        assertThat(session.selfInbox().getAllReceived()).endsWith(SnapshotStreamCommand.Next.INSTANCE);
    }

    @Test
    void aClientThatIsGoneBeforeTheSessionRunsEndsIt() {
        handle.close();

        BehaviorTestKit<SnapshotStreamCommand> session = started();

        assertThat(session.selfInbox().getAllReceived()).contains(SnapshotStreamCommand.Close.INSTANCE);
    }

    @Test
    void anUnreadableStoreFailsTheCopyWithAnError() {
        List<EtcdError> told = new ArrayList<>();
        member.machineState().storeOpened(unreadable());
        SnapshotStreamHandle copy = new SnapshotStreamHandle(
                new Nobody() {
                    @Override
                    public void onFailed(EtcdError error) {
                        told.add(error);
                    }
                },
                closed -> {});
        BehaviorTestKit<SnapshotStreamCommand> session = BehaviorTestKit.create(
                SnapshotStreamSession.create(member.env(), member.machineState(), copy, () -> {}));

        session.runOne();

        assertThat(told).containsExactly(EtcdError.COPY_FAILED);
        assertThat(session.isAlive()).isFalse();
    }

    private static CheckpointStore unreadable() {
        return (CheckpointStore) Proxy.newProxyInstance(
                CheckpointStore.class.getClassLoader(),
                new Class<?>[] {CheckpointStore.class},
                (store, method, none) -> {
                    if (method.getName().equals("durableIndex")) {
                        return Long.MAX_VALUE;
                    }
                    throw new UncheckedIOException(new IOException("input/output error"));
                });
    }

    private static class Nobody implements SnapshotStreamListener {
        @Override
        public void onOpened(long bytes, String storageVersion) {}

        @Override
        public void onPiece(Bytes read) {}

        @Override
        public void onFailed(EtcdError error) {}
    }
}
