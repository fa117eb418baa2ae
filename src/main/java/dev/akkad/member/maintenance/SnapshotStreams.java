package dev.akkad.member.maintenance;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.protocol.SnapshotStreamHandle;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.supervision.Supervision;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Starts snapshot streams and limits their number, because each one reads the disk and pins files. */
public final class SnapshotStreams {
    static final int SESSIONS_MAX = 4;

    private final ActorContext<GuardianCommand> context;
    private final MemberEnvironment env;
    private final MachineState machineState;
    private final Supervision supervision;
    private final DispatcherSelector dispatcher;
    private final AtomicInteger running = new AtomicInteger();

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
        if (running.incrementAndGet() > SESSIONS_MAX) {
            running.decrementAndGet();
            handle.fail(EtcdError.TOO_MANY_REQUESTS);
            return;
        }
        AtomicBoolean isOver = new AtomicBoolean();
        Runnable over = () -> {
            if (isOver.compareAndSet(false, true)) {
                running.decrementAndGet();
            }
        };
        supervision.spawnOnce(
                context, "export", SnapshotStreamSession.create(env, machineState, handle, over), dispatcher, () -> {
                    over.run(); // a session that fails during setup gets no PostStop
                    handle.fail(EtcdError.COPY_FAILED);
                });
    }
}
