package dev.akkad.member.client.calls;

import dev.akkad.machine.Machine;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.StartupGate;
import dev.akkad.member.watch.SessionCommand;
import dev.akkad.member.watch.WatchPermit;
import dev.akkad.member.watch.WatchStreamHandle;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A watch stream with authorization. A watch is refused, or ends its stream later, if the caller may not read its
 * range. The refusal carries etcd's text and takes the place of the response to the create request.
 */
final class GuardedWatch implements WatchStream {
    private final MemberNode node;

    private final InFlight inFlight;
    private final Identities identities;
    private final StartupGate startupGate;
    private final Credentials caller;
    private final WatchStreamHandle session;
    /** Limit of requests that are queued until the caller can be identified. */
    private static final int WAITING_MAX = 100_000;

    private final Runnable onOpen = this::identify;
    /** Requests queued, in order, until the caller can be identified; null = none. */
    private @Nullable Queue<Runnable> waiting;

    private volatile boolean isClosed;

    GuardedWatch(
            MemberNode node,
            InFlight inFlight,
            Identities identities,
            StartupGate startupGate,
            Credentials caller,
            WatchStreamHandle session) {
        this.node = node;

        this.inFlight = inFlight;
        this.identities = identities;
        this.startupGate = startupGate;
        this.caller = caller;
        this.session = session;
    }

    @Override
    public void create(Create create) {
        inOrder(() -> session.create(create, permit(create.range())));
    }

    @Override
    public void refuse(Create create, String reason) {
        inOrder(() -> session.refuse(create, reason));
    }

    private synchronized void inOrder(Runnable task) {
        if (waiting != null) {
            if (waiting.size() < WAITING_MAX) {
                waiting.add(task);
            } else {
                session.tell(new SessionCommand.Fail(EtcdError.TOO_MANY_REQUESTS));
            }
        } else if (node.machine() == null || node.isAhead(caller)) {
            waiting = new ArrayDeque<>();
            waiting.add(task);
            if (node.machine() == null) {
                startupGate.hold(onOpen);
            } else {
                identify();
            }
        } else {
            task.run();
        }
    }

    private void identify() {
        if (node.isAhead(caller)) {
            // Another member issued the token; after a read barrier its entry is applied here too.
            node.linearize(this::onLinearized);
        } else {
            drain();
        }
    }

    private void onLinearized(Outcome outcome) {
        // Never refuse the watch here: a client would not retry it. Fail the stream or keep waiting.
        if (outcome instanceof Outcome.Done) {
            drain();
        } else if (inFlight.isStopping()) {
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
        Machine machine = node.context().machineState().machine(); // the gate was open, and may have closed again

        if (machine == null) {
            return () -> GrpcErrors.of(EtcdError.STOPPED).text();
        }
        Accounts accounts = machine.accounts();
        Identities.Identity identity = identities.of(caller, accounts);
        EtcdError refusal = identity.watchRefusal(machine, range);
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

    /** Used on the session's thread only. A watch outlives its token, but not its user's permission. */
    private final class Permit implements WatchPermit {
        private final KeyRange range;
        private final Principal creator;
        private Accounts allowedAt;

        Permit(KeyRange range, Principal creator, Accounts allowedAt) {
            this.range = range;
            this.creator = creator;
            this.allowedAt = allowedAt;
        }

        @Override
        public @Nullable String refusal() {
            Machine machine = node.context().machineState().machine();
            if (machine == null) {
                return null; // no events are sent without a machine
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
            if (creator.user().isEmpty()) {
                // Created anonymously while authentication was off, so the caller must be identified now.
                return identities.of(caller, now).watchRefusal(machine, range);
            }
            return machine.watchRefusal(creator.at(now.revision()), range);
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
        startupGate.letGo(onOpen);
        session.close();
    }
}
