package dev.akkad.member.watch;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.client.WatchStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A session's state between a hub and a history, with every hand-over in a queue of its own that a test may hold. */
final class SessionRig {
    final WatchMemory memory = new HeapPool(HeapPlan.UNLIMITED).watches();
    /** A pending read. */
    record PendingRead(long readId, HistoryReader.Request request) {}

    final World world;
    /** The hub owner's mailbox and the session's. */
    final Deque<HubCommand> toHub = new ArrayDeque<>();

    final Deque<SessionCommand> toSession = new ArrayDeque<>();
    final Deque<PendingRead> toReader = new ArrayDeque<>();
    final List<WatchResponse> sent = new ArrayList<>();
    final List<EtcdError> errors = new ArrayList<>();
    final ReadPins pins = new ReadPins();
    int retries;
    int countedWatchers;
    int countedEvents;
    boolean sendFails;
    boolean wantsBatches;
    /** The actor fails at this step from now, once; 0 = at none. See {@link #step}. */
    int failsAt;

    int steps;
    int failures;
    SessionState.Next next = SessionState.Next.GO_ON;
    final SessionState state;
    private boolean isTurnDue;

    SessionRig(int fragmentBytesMax, int eventsMax, int recentMax) {
        world = new World(recentMax);
        state = new SessionState(
                toSession::add,
                new Outbox(fragmentBytesMax, eventsMax, new HeldEvents(memory.of(Reservation.unlimited()))),
                new RigPorts());
        toSession.add(world.started(toHub::add));
    }

    SessionRig() {
        this(1 << 20, Outbox.EVENTS_MAX, RecentRevisions.REVISIONS_MAX);
    }

    private final class RigPorts implements SessionPorts {
        @Override
        public void send(WatchResponse response) {
            if (sendFails) {
                throw new IllegalStateException("the client port failed");
            }
            step();
            sent.add(response);
        }

        @Override
        public void fail(EtcdError error) {
            errors.add(error);
        }

        @Override
        public void tell(HubPort hub, HubCommand command) {
            step();
            hub.tell(command);
        }

        @Override
        public void read(long readId, HistoryReader.Request request) {
            step();
            toReader.add(new PendingRead(readId, request));
        }

        @Override
        public ReadPins.Pin pin() {
            return pins.pin();
        }

        @Override
        public boolean wantsBatches() {
            return wantsBatches;
        }

        @Override
        public void retryLater() {
            step();
            retries++;
        }

        @Override
        public void changed(int watchers, int slowWatchers, int pendingEvents) {
            step();
            countedWatchers += watchers;
            countedEvents += pendingEvents;
        }
    }

    /** A place where the actor can fail: before and after each command, and in each call that the state makes. */
    private void step() {
        steps++;
        if (failsAt > 0 && --failsAt == 0) {
            throw new IllegalStateException("a bug");
        }
    }

    /** The same request, with a permit that can fail. */
    SessionCommand.Create guarded(SessionCommand.Create create) {
        return new SessionCommand.Create(create.create(), () -> {
            step();
            return create.permit().refusal();
        });
    }

    boolean stepSession() {
        SessionCommand command = toSession.poll();
        if (command != null) {
            try {
                step();
                next = state.handle(command);
                step();
            } catch (IllegalStateException failure) {
                restart(command);
            }
        }
        return command != null;
    }

    /** The actor fails between two commands. */
    void kill() {
        failsAt = 0;
        restart(null);
    }

    private void restart(@Nullable SessionCommand interrupted) {
        failures++;
        try {
            next = state.resume(interrupted);
        } catch (IllegalStateException again) {
            restart(null);
        }
    }

    boolean stepHub() {
        HubCommand command = toHub.poll();
        if (command != null) {
            isTurnDue |= world.hub.handle(command);
        } else if (isTurnDue) {
            isTurnDue = world.hub.takeTurn();
            return true;
        }
        return command != null;
    }

    boolean stepReader(int scanMax) {
        PendingRead read = toReader.poll();
        if (read != null) {
            toSession.add(new SessionCommand.HistoryRead(read.readId(), world.read(read.request(), scanMax)));
        }
        return read != null;
    }

    /** The keyspace dies and comes back. */
    void restartHub(long atRevision) {
        world.restart(atRevision);
        toSession.add(world.started(toHub::add));
    }

    /** Delivers everything until nothing moves. */
    void run() {
        while (stepSession() || stepHub() || stepReader(Integer.MAX_VALUE)) {}
    }

    SessionRig tell(SessionCommand... commands) {
        toSession.addAll(List.of(commands));
        run();
        return this;
    }

    SessionRig credit(int responses) {
        return tell(new SessionCommand.AddCredit(responses));
    }

    /** What was sent since the last call. */
    List<WatchResponse> take() {
        run();
        List<WatchResponse> taken = List.copyOf(sent);
        sent.clear();
        return taken;
    }

    static SessionCommand.Create create(String key, String end, long startRevision) {
        return create(0, key, end, startRevision, "");
    }

    /** @param options any of p(rogress notify), P(ut dropped), D(elete dropped), v (previous version), f(ragment) */
    static SessionCommand.Create create(long id, String key, String end, long startRevision, String options) {
        return new SessionCommand.Create(new WatchStream.Create(
                id,
                new KeyRange(Bytes.utf8(key), Bytes.utf8(end)),
                startRevision,
                options.contains("p"),
                options.contains("P"),
                options.contains("D"),
                options.contains("v"),
                options.contains("f")));
    }
}
