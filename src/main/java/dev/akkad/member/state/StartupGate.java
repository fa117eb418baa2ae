package dev.akkad.member.state;

import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Response;
import dev.akkad.member.Reply;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds client requests until the state machine is open. The client port opens seconds before a large store does, and
 * until then the membership, and whether authentication is enabled, are unknown.
 */
public final class StartupGate {
    private static final Outcome OPEN = new Outcome.Done(new Response.Done(0));

    private final MemberEnvironment env;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final Set<Runnable> streams = ConcurrentHashMap.newKeySet();

    public StartupGate(MemberEnvironment env, MachineState machineState, InFlight inFlight) {
        this.env = env;
        this.machineState = machineState;
        this.inFlight = inFlight;
    }

    /** Runs {@code then} once the state machine is open; a call that waits too long is refused. */
    public void hold(Reply<Outcome> reply, Runnable then) {
        if (inFlight.stopping) {
            reply.complete(new Outcome.Refused(EtcdError.STOPPED));
            return;
        }
        long id = env.nextId();
        Reply<Outcome> held = new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                if (outcome != OPEN) {
                    reply.complete(outcome);
                } else if (reply.isWanted()) { // a client that gave up may have retried elsewhere
                    then.run();
                }
            }

            @Override
            public boolean isWanted() {
                return reply.isWanted();
            }
        };
        PendingRequests.Waiting waiting = new PendingRequests.Waiting(
                id, PendingRequests.Kind.OPENING, env.clock().monotonicMillis(), held);
        if (inFlight.pending.register(waiting) && machineState.machine != null) {
            inFlight.pending.complete(id, OPEN); // it opened in the meantime
        }
    }

    /**
     * Calls {@code onOpen} once the state machine is open, without a timeout, unless {@link #letGo} is called first.
     */
    public void hold(Runnable onOpen) {
        streams.add(onOpen);
        if (machineState.machine != null) {
            release(onOpen);
        }
    }

    public void letGo(Runnable onOpen) {
        streams.remove(onOpen);
    }

    /** Called when the state machine has been published. */
    public void opened() {
        inFlight.pending.completeAll(PendingRequests.Kind.OPENING, OPEN);
        streams.forEach(this::release);
    }

    private void release(Runnable onOpen) {
        if (streams.remove(onOpen)) {
            onOpen.run();
        }
    }
}
