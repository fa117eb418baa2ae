package dev.akkad.member.node;

import dev.akkad.auth.Accounts;
import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Machine;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Principal;
import dev.akkad.member.WatchStream;
import dev.akkad.member.auth.Credentials;
import dev.akkad.member.auth.Identities;
import dev.akkad.member.state.InFlight;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.StartupGate;
import dev.akkad.member.watch.SessionCommand;
import dev.akkad.member.watch.WatchPermit;
import dev.akkad.member.watch.WatchStreamHandle;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.wire.GrpcError;
import dev.akkad.wire.GrpcErrors;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A watch stream of somebody: each watch is refused, or later ended, when its client may not read what it tells. Who
 * may not is told in etcd's words, in the place of the answer to its request.
 */
final class GuardedWatch implements WatchStream {
    private final MemberNode node;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final Identities identities;
    private final StartupGate opening;
    private final Credentials caller;
    private final WatchStreamHandle session;
    /** What a client may ask for while it cannot be known yet. */
    private static final int WAITING_MAX = 100_000;

    private final Runnable onOpen = this::identify;
    /** What came after a watch whose caller cannot be known yet; null = nothing waits. */
    private @Nullable Queue<Runnable> waiting;

    private volatile boolean isClosed;

    GuardedWatch(
            MemberNode node,
            MachineState machineState,
            InFlight inFlight,
            Identities identities,
            StartupGate opening,
            Credentials caller,
            WatchStreamHandle session) {
        this.node = node;
        this.machineState = machineState;
        this.inFlight = inFlight;
        this.identities = identities;
        this.opening = opening;
        this.caller = caller;
        this.session = session;
    }

    @Override
    public void create(Create create) {
        inOrder(() -> session.create(create, permit(create.range())));
    }

    private synchronized void inOrder(Runnable task) {
        if (waiting != null) {
            if (waiting.size() < WAITING_MAX) {
                waiting.add(task);
            } else {
                session.tell(new SessionCommand.Fail(EtcdError.TOO_MANY_REQUESTS));
            }
        } else if (machineState.machine == null || node.isAhead(caller)) {
            waiting = new ArrayDeque<>();
            waiting.add(task);
            if (machineState.machine == null) {
                opening.hold(onOpen);
            } else {
                identify();
            }
        } else {
            task.run();
        }
    }

    private void identify() {
        if (node.isAhead(caller)) {
            // Another member issued the token; after a round of the log this one has heard of it.
            node.linearize(this::heard);
        } else {
            drain();
        }
    }

    private void heard(Outcome outcome) {
        // A client would take a refusal for the end of the watch: the stream fails, or the watch waits on.
        if (outcome instanceof Outcome.Done) {
            drain();
        } else if (inFlight.stopping) {
            session.tell(new SessionCommand.Fail(EtcdError.STOPPED));
        } else if (outcome.equals(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS))) {
            session.tell(new SessionCommand.Fail(EtcdError.TOO_MANY_REQUESTS));
        } else if (!isClosed) {
            identify();
        }
    }

    private synchronized void drain() {
        Queue<Runnable> due = waiting;
        waiting = null;
        if (due != null) {
            due.forEach(Runnable::run);
        }
    }

    private WatchPermit permit(KeyRange range) {
        Machine machine = machineState.machine;
        if (machine == null) {
            return () -> GrpcErrors.of(EtcdError.STOPPED).text();
        }
        Accounts accounts = machine.accounts();
        Identities.Identity identity = identities.of(caller, accounts);
        EtcdError refusal =
                identity.error() != null ? identity.error() : machine.watchRefusal(identity.principal(), range);
        if (refusal != null) {
            String reason = reason(refusal);
            return () -> reason;
        }
        return new Permit(range, identity.principal(), accounts);
    }

    private static String reason(EtcdError error) {
        GrpcError status = GrpcErrors.of(error);
        return "rpc error: code = " + status.code().spelling() + " desc = " + status.text();
    }

    /** On the session's thread only. A token that ends does not end a watch; rights that end do. */
    private final class Permit implements WatchPermit {
        private final KeyRange range;
        private final Principal first;
        private Accounts allowedAt;

        Permit(KeyRange range, Principal first, Accounts allowedAt) {
            this.range = range;
            this.first = first;
            this.allowedAt = allowedAt;
        }

        @Override
        public @Nullable String refusal() {
            Machine machine = machineState.machine;
            if (machine == null) {
                return null; // nothing is told without one
            }
            Accounts now = machine.accounts();
            if (now == allowedAt) {
                return null;
            }
            EtcdError refusal = refusal(machine, now);
            if (refusal != null) {
                return reason(refusal);
            }
            allowedAt = now;
            return null;
        }

        private @Nullable EtcdError refusal(Machine machine, Accounts now) {
            if (first.user().isEmpty()) {
                // Created while authentication was off, so by nobody: now it matters who it is.
                Identities.Identity identity = identities.of(caller, now);
                return identity.error() != null ? identity.error() : machine.watchRefusal(identity.principal(), range);
            }
            return machine.watchRefusal(new Principal(first.user(), now.revision()), range);
        }
    }

    @Override
    public void cancel(long watchId) {
        inOrder(() -> session.cancel(watchId));
    }

    @Override
    public void progress() {
        inOrder(session::progress);
    }

    @Override
    public void request(int credit) {
        session.request(credit);
    }

    @Override
    public void close() {
        isClosed = true;
        opening.letGo(onOpen);
        session.close();
    }
}
