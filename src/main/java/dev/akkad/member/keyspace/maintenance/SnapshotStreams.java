package dev.akkad.member.keyspace.maintenance;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import dev.akkad.base.heap.Budget;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.SnapshotStreamHandle;
import dev.akkad.member.runtime.supervision.Supervision;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Starts snapshot streams. Only a few may advance at once, because each reads the whole store. Those that have stalled
 * read nothing, and are bounded by {@link Budget#SNAPSHOTS}.
 */
public final class SnapshotStreams {
    static final int SESSIONS_MAX = 4;

    private final ActorContext<GuardianCommand> context;
    private final MemberEnvironment env;
    private final MachineState machineState;
    private final Supervision supervision;
    private final DispatcherSelector dispatcher;
    private final Set<SnapshotStreamHandle> running = ConcurrentHashMap.newKeySet();

    public SnapshotStreams(
            ActorContext<GuardianCommand> context,
            MemberEnvironment env,
            MachineState machineState,
            Supervision supervision,
            DispatcherSelector dispatcher) {
        this.context = context;
        this.env = env;
        this.machineState = machineState;
        this.supervision = supervision;
        this.dispatcher = dispatcher;
    }

    public void open(SnapshotStreamHandle handle) {
        if (!admits(handle)) {
            handle.fail(EtcdError.TOO_MANY_REQUESTS);
            return;
        }
        handle.memory().add(Budget.SNAPSHOTS, SnapshotStreamSession.BUFFER_BYTES);
        running.add(handle);
        Runnable over = () -> running.remove(handle);
        supervision.spawnOnce(
                context, "export", SnapshotStreamSession.create(env, machineState, handle, over), dispatcher, () -> {
                    over.run(); // a session that fails during setup gets no PostStop
                    handle.fail(EtcdError.COPY_FAILED);
                });
    }

    /** One download is always admitted, so that no other load can keep a backup from being made. */
    private boolean admits(SnapshotStreamHandle handle) {
        long advancing =
                running.stream().filter(other -> !other.memory().isStalled()).count();
        return advancing < SESSIONS_MAX
                && (handle.memory().hasRoom(Budget.SNAPSHOTS, SnapshotStreamSession.BUFFER_BYTES) || advancing == 0);
    }
}
