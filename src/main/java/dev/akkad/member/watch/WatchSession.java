package dev.akkad.member.watch;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.health.meter.WatchMeters;
import dev.akkad.member.runtime.supervision.Supervision;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The actor of one watch stream: gives {@link SessionState} its thread, timers and ports. One instance serves all
 * incarnations of the actor.
 */
final class WatchSession implements SessionPorts {
    private static final String NAME = "watch-session";

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /**
     * A session's dependencies.
     *
     * @param progressInterval of this stream, including its random jitter
     */
    record Parts(
            WatchListener listener,
            HistoryReader history,
            WatchSettings settings,
            Duration progressInterval,
            WatchMeters meters) {}

    private final ActorRef<SessionCommand> self;
    private final TimerScheduler<SessionCommand> timers;
    private final Parts parts;
    private final SessionState state;
    private final WatchMemory.Share memory;
    /** Counts the events of the outbox, and those of history that wait in the mailbox. */
    private final HeldEvents held;

    private @Nullable SessionCommand interrupted;

    private WatchSession(ActorRef<SessionCommand> self, TimerScheduler<SessionCommand> timers, Parts parts) {
        this.self = self;
        this.timers = timers;
        this.parts = parts;
        this.memory = parts.listener().memory();
        this.held = new HeldEvents(memory);
        Outbox outbox = new Outbox(parts.settings().fragmentBytesMax(), Outbox.EVENTS_MAX, held);
        this.state = new SessionState(self::tell, outbox, this);
        parts.meters().sessions.add(1);
    }

    static Behavior<SessionCommand> create(Parts parts, Supervision supervision) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            WatchSession session = new WatchSession(context.getSelf(), timers, parts);
            return supervision.session(
                    NAME,
                    Behaviors.setup(unused -> session.start(supervision.meters())),
                    session::failedOn,
                    session::stopped);
        }));
    }

    private Behavior<SessionCommand> start(ActorMeters meters) {
        timers.startTimerWithFixedDelay(SessionCommand.ProgressDue.INSTANCE, parts.progressInterval());
        SessionCommand command = interrupted;
        interrupted = null;
        if (state.resume(command) == SessionState.Next.STOP) {
            return Behaviors.stopped();
        }
        meters.recovered(NAME, () -> "its watches resume after the last response that it sent");
        return Behaviors.receiveMessage(this::onCommand);
    }

    private Behavior<SessionCommand> onCommand(SessionCommand command) {
        if (command instanceof SessionCommand.HistoryRead read) {
            held.release(eventsOf(read.result()));
        } else if (command instanceof SessionCommand.Cancel || command instanceof SessionCommand.RequestProgress) {
            memory.countRequest(-1);
        }
        return state.handle(command) == SessionState.Next.STOP ? Behaviors.stopped() : Behaviors.same();
    }

    private void failedOn(Object message) {
        interrupted = message instanceof SessionCommand command ? command : null;
    }

    private void stopped() {
        parts.meters().sessions.add(-1);
        state.stopped();
    }

    @Override
    public void send(WatchResponse response) {
        parts.meters().sentEvents.add(response.eventCount());
        parts.listener().onResponse(response);
    }

    @Override
    public void changed(int watchers, int slowWatchers, int pendingEvents) {
        parts.meters().watchers.add(watchers);
        parts.meters().slowWatchers.add(slowWatchers);
        parts.meters().pendingEvents.add(pendingEvents);
    }

    @Override
    public boolean wantsBatches() {
        return parts.listener().wantsBatches();
    }

    @Override
    public String client() {
        return parts.listener().client();
    }

    @Override
    public void fail(EtcdError error) {
        parts.listener().onError(error);
    }

    @Override
    public void tell(HubPort hub, HubCommand command) {
        hub.tell(command);
    }

    @Override
    public void read(long readId, HistoryReader.Request request) {
        parts.history().read(request, result -> {
            held.hold(eventsOf(result));
            self.tell(new SessionCommand.HistoryRead(readId, result));
        });
    }

    private static List<WatchEvent> eventsOf(HistoryReader.Result result) {
        return result instanceof HistoryReader.Read read ? read.events() : List.of();
    }

    @Override
    public void retryLater() {
        timers.startSingleTimer(SessionCommand.RetryDue.INSTANCE, RETRY_DELAY);
    }

    @Override
    public ReadPins.Pin pin() {
        return parts.history().pin();
    }

    @Override
    public void queued(long bytes) {
        memory.addSpans(bytes);
    }

    @Override
    public boolean hasMemoryToSpare() {
        return memory.hasRoomToSpare();
    }

    @Override
    public boolean isShortOfMemory() {
        return memory.isFull();
    }

    @Override
    public boolean takesLongResponses() {
        return memory.takesLongResponses();
    }
}
