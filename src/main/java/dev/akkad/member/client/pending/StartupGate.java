package dev.akkad.member.client.pending;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.Startup;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds client requests until the member's state is whole, and again while a large one is being replaced. An earlier
 * state could lack acknowledged writes, and would admit callers by outdated users and permissions, or with
 * authentication off.
 *
 * <p>The state is whole when it has all that this member may have applied before it started, and holds the member's
 * own publication. That entry is proposed after the first start, so it follows all that was acknowledged before the
 * member joined, was restored, or came late to the founding.
 */
public final class StartupGate {
    private static final Outcome OPEN = new Outcome.Done(new Response.Done(0));

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final InFlight inFlight;
    /** In the order of their arrival, which a simulated run depends on. */
    private final Set<Runnable> streams = Collections.synchronizedSet(new LinkedHashSet<>());

    private volatile boolean isOpen;

    public StartupGate(MemberEnvironment env, RaftState raftState, MachineState machineState, InFlight inFlight) {
        this.env = env;
        this.raftState = raftState;
        this.machineState = machineState;
        this.inFlight = inFlight;
    }

    public boolean isOpen() {
        return isOpen;
    }

    /** The state machine for clients; null until the gate opens. */
    public @Nullable Machine machine() {
        return isOpen ? machineState.machine() : null;
    }

    public Startup progress() {
        if (isOpen) {
            return Startup.WHOLE;
        }
        long applied = machineState.appliedIndex();
        long recoveryIndex = raftState.recoveryIndex();
        RaftView view = raftState.view();
        long target = Math.max(
                view.committed(),
                recoveryIndex == Long.MAX_VALUE ? raftState.tail().lastIndex() : recoveryIndex);
        long snapshotBytes = env.meters().peers().incomingSnapshotBytes.get();
        Startup.Phase phase = snapshotBytes > 0 ? Startup.Phase.AWAITING_SNAPSHOT : phase(view, applied);
        return new Startup(phase, applied, Math.max(applied, target), snapshotBytes);
    }

    private Startup.Phase phase(RaftView view, long applied) {
        Machine machine = machineState.machine();
        if (machineState.opened() == null || machineState.store() == null) {
            return Startup.Phase.OPENING_STORE;
        } else if (machine != machineState.opened()) {
            return machine == null && machineState.awaitsInitialCorruptionCheck()
                    ? Startup.Phase.CHECKING_STORE
                    : Startup.Phase.OPENING_STORE;
        } else if (raftState.awaitsStartCheck()) {
            return Startup.Phase.AWAITING_WITNESS;
        } else if (view.leader() == 0 && applied >= view.committed()) {
            return Startup.Phase.AWAITING_LEADER;
        }
        return machine.members().isEmpty() ? Startup.Phase.AWAITING_SNAPSHOT : Startup.Phase.APPLYING_LOG;
    }

    /** Runs {@code then} once the gate is open; a call that waits too long is refused. */
    public void hold(Reply<Outcome> reply, Runnable then) {
        hold(null, reply, then);
    }

    /** @param request what {@code then} keeps in memory */
    @SuppressWarnings("ReferenceEquality")
    public void hold(@Nullable Request request, Reply<Outcome> reply, Runnable then) {
        if (inFlight.isStopping()) {
            reply.complete(new Outcome.Refused(EtcdError.STOPPED));
            return;
        }
        long id = env.nextId();
        Reply<Outcome> held = reply.via(outcome -> {
            if (outcome != OPEN) {
                reply.complete(outcome);
            } else if (reply.isWanted()) { // a client that gave up may have retried elsewhere
                then.run();
            }
        });
        int bytes = request == null ? 0 : Math.toIntExact(Machine.cost(request));
        PendingRequests.Waiting waiting = new PendingRequests.Waiting(
                id, PendingRequests.Kind.OPENING, env.clock().monotonicMillis(), bytes, held);
        if (inFlight.pending.admit(waiting) && isOpen) {
            inFlight.pending.complete(id, OPEN); // it opened in the meantime
        }
    }

    /**
     * Calls {@code onOpen} once the gate is open, without a timeout, unless {@link #letGo} is called first.
     */
    public void hold(Runnable onOpen) {
        streams.add(onOpen);
        if (isOpen) {
            release(onOpen);
        }
    }

    public void letGo(Runnable onOpen) {
        streams.remove(onOpen);
    }

    /** Call when the published state machine has advanced. The calls that waited go on in this thread. */
    public void openIfWhole() {
        Machine machine = machineState.machine();
        if (!isOpen && machine != null && !machine.isReleased() && isRecovered() && isPublished(machine)) {
            open();
        }
    }

    /**
     * Call before another machine is opened. The old one goes on serving meanwhile, unless both might not fit the heap.
     */
    public void makeRoomForSuccessor() {
        for (Machine old : Arrays.asList(machineState.machine(), machineState.opened())) {
            if (old != null
                    && !old.isReleased()
                    && old.heap().bytes() > env.heap().plan().reserveBytes()) {
                if (old == machineState.machine()) {
                    isOpen = false;
                }
                old.release();
            }
        }
    }

    private boolean isRecovered() {
        return machineState.appliedIndex() >= raftState.recoveryIndex();
    }

    private boolean isPublished(Machine machine) {
        return machine.isPublished(env.settings().memberId());
    }

    private void open() {
        if (raftState.awaitsStartCheck()) {
            return;
        }
        isOpen = true;
        inFlight.pending.completeAll(PendingRequests.Kind.OPENING, OPEN);
        List.copyOf(streams).forEach(this::release);
    }

    private void release(Runnable onOpen) {
        if (streams.remove(onOpen)) {
            onOpen.run();
        }
    }
}
