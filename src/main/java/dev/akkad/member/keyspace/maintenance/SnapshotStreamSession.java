package dev.akkad.member.keyspace.maintenance;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Budget;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.SnapshotStreamCommand;
import dev.akkad.member.runtime.protocol.SnapshotStreamCommand.Close;
import dev.akkad.member.runtime.protocol.SnapshotStreamCommand.Next;
import dev.akkad.member.runtime.protocol.SnapshotStreamHandle;
import dev.akkad.store.records.CheckpointStore;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Streams the store to one client as an etcd snapshot file. Waits until all applied entries are durable, takes a
 * view of the store, computes the file size, then reads one piece each time the client asks. A failure ends the stream,
 * never the member.
 */
final class SnapshotStreamSession extends AbstractBehavior<SnapshotStreamCommand> {
    private static final Duration LOOK_AGAIN = Duration.ofMillis(5);
    private static final int RECORDS_AT_ONCE = 4096;

    /** Sixteen messages to the client. */
    private static final int PIECE_BYTES = 255 * 1024;

    /** The pieces that are read ahead of the client, and the buffers of the file. */
    static final long BUFFER_BYTES = 8L * PIECE_BYTES;

    /** A compaction can retire the pinned tables at any time, and new data then take their place in the account. */
    private static final Duration WEIGH_EVERY = Duration.ofMillis(250);

    private enum Weigh implements SnapshotStreamCommand.Internal {
        INSTANCE
    }

    private enum Look implements SnapshotStreamCommand.Internal {
        INSTANCE
    }

    private enum Measure implements SnapshotStreamCommand.Internal {
        INSTANCE
    }

    private final MemberEnvironment env;
    private final MachineState machineState;
    private final SnapshotStreamHandle handle;
    private final TimerScheduler<SnapshotStreamCommand> timers;
    private final Runnable onStop;
    private final long wantedIndex;
    private final long deadlineMillis;
    private CheckpointStore.@Nullable EtcdFile file;
    private boolean measured;
    private long openedNanos;

    /** @param onStop runs once when the session ends, for any reason */
    static Behavior<SnapshotStreamCommand> create(
            MemberEnvironment env, MachineState machineState, SnapshotStreamHandle handle, Runnable onStop) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new SnapshotStreamSession(context, timers, env, machineState, handle, onStop)));
    }

    private SnapshotStreamSession(
            ActorContext<SnapshotStreamCommand> context,
            TimerScheduler<SnapshotStreamCommand> timers,
            MemberEnvironment env,
            MachineState machineState,
            SnapshotStreamHandle handle,
            Runnable onStop) {
        super(context);
        this.env = env;
        this.machineState = machineState;
        this.handle = handle;
        this.timers = timers;
        this.onStop = onStop;
        this.wantedIndex = machineState.appliedIndex();
        this.deadlineMillis = env.clock().monotonicMillis()
                + env.settings().timing().requestTimeout().toMillis();
        // Connect first: the client may ask for a piece before the spawning actor has returned from spawn.
        handle.connect(context.getSelf());
        context.getSelf().tell(Look.INSTANCE);
    }

    @Override
    public Receive<SnapshotStreamCommand> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Look.INSTANCE, this::onLook)
                .onMessageEquals(Measure.INSTANCE, this::onMeasure)
                .onMessageEquals(Weigh.INSTANCE, this::onWeigh)
                .onMessageEquals(Next.INSTANCE, this::onNext)
                .onMessageEquals(Close.INSTANCE, () -> Behaviors.stopped())
                .onSignal(PostStop.class, stop -> onStopped())
                .build();
    }

    /** The snapshot must contain every acknowledged write, and the store lags behind. */
    private Behavior<SnapshotStreamCommand> onLook() {
        CheckpointStore store = machineState.store();
        if (store == null || store.durableIndex() < wantedIndex) {
            if (env.clock().monotonicMillis() > deadlineMillis) {
                return end(EtcdError.TIMEOUT);
            }
            machineState.storeSoon();
            timers.startSingleTimer(Look.INSTANCE, LOOK_AGAIN);
            return this;
        }
        try {
            file = store.etcdFile();
            openedNanos = env.clock().monotonicNanos();
        } catch (UncheckedIOException e) {
            return fail(e);
        }
        timers.startTimerWithFixedDelay(Weigh.INSTANCE, WEIGH_EVERY);
        getContext().getSelf().tell(Measure.INSTANCE);
        return onWeigh();
    }

    private Behavior<SnapshotStreamCommand> onWeigh() {
        CheckpointStore.EtcdFile open = file;
        if (handle.memory().isStalled() && machineState.spaceLow()) {
            getContext().getLog().warn("ended a snapshot download that has stalled, because the disk is nearly full");
            return end(EtcdError.CALL_RECLAIMED);
        }
        handle.memory().set(Budget.SNAPSHOTS, BUFFER_BYTES + (open == null ? 0 : open.heapBytes()));
        env.heap().reclaimExcess();
        return this;
    }

    private Behavior<SnapshotStreamCommand> onMeasure() {
        CheckpointStore.EtcdFile open = file;
        if (open == null || measured) {
            return this;
        }
        try {
            if (!open.measure(RECORDS_AT_ONCE)) {
                getContext().getSelf().tell(Measure.INSTANCE);
                return this;
            }
        } catch (RuntimeException e) {
            return fail(e);
        }
        measured = true;
        handle.listener().onOpened(open.bytes(), open.storageVersion());
        return this;
    }

    private Behavior<SnapshotStreamCommand> onNext() {
        CheckpointStore.EtcdFile open = file;
        if (open == null || !measured) {
            return this;
        }
        try {
            Bytes piece = open.next(PIECE_BYTES);
            if (piece == null) {
                return Behaviors.stopped();
            }
            handle.listener().onPiece(piece);
            return this;
        } catch (RuntimeException e) {
            return fail(e);
        }
    }

    private Behavior<SnapshotStreamCommand> fail(RuntimeException e) {
        getContext().getLog().warn("cannot stream a snapshot of the store: {}", e.toString());
        return end(EtcdError.COPY_FAILED);
    }

    private Behavior<SnapshotStreamCommand> end(EtcdError error) {
        handle.fail(error);
        return Behaviors.stopped();
    }

    private Behavior<SnapshotStreamCommand> onStopped() {
        CheckpointStore.EtcdFile open = file;
        file = null;
        if (open != null) {
            open.close();
            handle.memory().set(Budget.SNAPSHOTS, BUFFER_BYTES);
            // As in etcd: measured from taking the snapshot to the end, successful or not.
            env.meters().store().snapshots.add(env.clock().monotonicNanos() - openedNanos);
        }
        onStop.run();
        handle.fail(EtcdError.STOPPED); // ignored unless the client is still waiting
        return this;
    }
}
