package dev.akkad.member.watch;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.watch.SessionCommand.AddCredit;
import dev.akkad.member.watch.SessionCommand.Cancel;
import dev.akkad.member.watch.SessionCommand.Close;
import dev.akkad.member.watch.SessionCommand.Create;
import dev.akkad.member.watch.SessionCommand.Describe;
import dev.akkad.member.watch.SessionCommand.Fail;
import dev.akkad.member.watch.SessionCommand.HistoryRead;
import dev.akkad.member.watch.SessionCommand.ProgressDue;
import dev.akkad.member.watch.SessionCommand.Recheck;
import dev.akkad.member.watch.SessionCommand.RequestProgress;
import dev.akkad.member.watch.SessionCommand.RetryDue;
import org.jspecify.annotations.Nullable;

/**
 * One watch stream, without thread, clock or actor: commands come in through {@link #handle}, and effects go out
 * through {@link SessionPorts}. {@link WatchRequests} answers the client and {@link EventFeed} fetches events; both
 * only queue responses and hub commands, which {@link #settle} sends after each command.
 *
 * <p><b>Actor failure.</b> This object and the mailbox outlive the actor. {@link #resume} repeats the interrupted
 * command and goes on after the last response sent. If that fails too, the stream ends with a retryable error. Two
 * rules make the repetition safe, and {@code SessionRecoveryTest} checks them by failing at every step:
 *
 * <ul>
 *   <li>A step first does what can fail (a port, a permit, a computation), and only then changes state or takes its
 *       work off a queue. A call that throws counts as not made.
 *   <li>A command of several steps skips those that are done, such as the events below a watcher's position.
 * </ul>
 */
final class SessionState {
    enum Next {
        GO_ON,
        STOP
    }

    /** With more unsent responses to requests than this, the client is not reading, and the stream fails. */
    static final int ANSWERS_MAX = 100_000;

    private final Outbox outbox;
    private final SessionPorts ports;
    private final HubLink hub;
    private final EventFeed feed;
    private final WatchRequests requests;

    /** The last command, if it took effect. Never one with events, which an idle stream would retain. */
    private @Nullable SessionCommand handled;

    private boolean isResuming;
    private boolean ended;
    /** The totals last reported through {@link SessionPorts#changed}. */
    private int reportedWatchers;

    private int reportedSlow;
    private int reportedEvents;
    private long reportedBytes;

    SessionState(HubSubscriber self, Outbox outbox, SessionPorts ports) {
        this.outbox = outbox;
        this.ports = ports;
        this.hub = new HubLink(self, ports);
        this.feed = new EventFeed(hub, outbox, ports);
        this.requests = new WatchRequests(hub, feed, outbox);
    }

    Next handle(SessionCommand command) {
        carryOut(command);
        return settle();
    }

    /**
     * Called when an incarnation of the actor starts; see the class comment.
     *
     * @param interrupted the command on which the previous one failed, whether before, during or after its handling;
     *     null = none
     */
    @SuppressWarnings("ReferenceEquality") // an equal command is another request
    Next resume(@Nullable SessionCommand interrupted) {
        if (isResuming) {
            end(EtcdError.STOPPED);
            return Next.STOP;
        }
        isResuming = true;
        boolean isForPage = interrupted instanceof Describe; // the page asks again, and must not cost a stream
        if (interrupted != null && interrupted != handled && !isForPage) {
            carryOut(interrupted);
        }
        feed.retry(); // its timer was cancelled
        Next next = settle();
        isResuming = false;
        return next;
    }

    /** The actor has stopped permanently. */
    void stopped() {
        end(EtcdError.STOPPED);
        settle();
    }

    private void carryOut(SessionCommand command) {
        handled = null;
        if (!ended) {
            route(command);
            handled = command instanceof HubReply || command instanceof HistoryRead ? null : command;
        }
    }

    private void route(SessionCommand command) {
        switch (command) {
            case Create create -> requests.create(create.create(), create.permit());
            case Cancel cancel -> requests.cancel(cancel.watchId());
            case RequestProgress _ -> requests.requestProgress();
            case ProgressDue _ -> requests.progressDue();
            case AddCredit credit -> outbox.addCredit(credit.responses());
            case Recheck _ -> feed.recheck();
            case RetryDue _ -> feed.retry();
            case HistoryRead read -> feed.onHistoryRead(read);
            case HubStarted started -> feed.onHubStarted(started);
            case HubReply reply -> onHubReply(reply);
            case Describe describe -> onDescribe(describe);
            case Close _ -> end(null);
            case Fail fail -> end(fail.error());
        }
    }

    private void onHubReply(HubReply reply) {
        if (!hub.isCurrent(reply.hub())) {
            return;
        }
        if (reply instanceof HubReply.EventsPublished published) {
            feed.onEventsPublished(published);
        } else if (reply instanceof HubReply.Joined joined) {
            feed.onJoined(joined);
        } else if (reply instanceof HubReply.Behind behind) {
            feed.onBehind(behind);
        } else if (reply instanceof HubReply.Overrun overrun) {
            feed.onOverrun(overrun);
        } else if (reply instanceof HubReply.RevisionRead read) {
            hub.onRevisionRead(read);
        }
        hub.reached(reply.revision());
    }

    private void onDescribe(Describe command) {
        command.to().accept(StreamSummary.of(ports.client(), feed.watchers(), outbox.queuedEvents()));
    }

    /** Sends what waits for the hub and what the credit allows, then fetches events for the room that is left. */
    private Next settle() {
        hub.flush();
        if (!ended && !feed.hasRevokedWatcher()) {
            send();
        }
        if (!ended && feed.hasRevokedWatcher()) {
            // Go's client discards the reason of a cancellation, but reports why a stream has failed. The error is
            // final where it can be, because jetcd, with a stream for each watch, retries a refused one for ever.
            end(feed.areAllRevoked() ? EtcdError.PERMISSION_DENIED : EtcdError.WATCH_PERMISSION_LOST);
        }
        if (!ended) {
            if (!outbox.hasSpans()) {
                hub.acknowledge();
            }
            hub.flush();
            feed.catchUp();
            if (hub.asks() + outbox.queuedAnswers() > ANSWERS_MAX) {
                end(EtcdError.TOO_MANY_REQUESTS);
            }
        }
        count();
        return ended ? Next.STOP : Next.GO_ON;
    }

    private void send() {
        SpanReader reader = new SpanReader(ports.takesLongResponses());
        do {
            for (WatchResponse response = outbox.next(); response != null; response = outbox.next()) {
                ports.send(response);
                outbox.sent();
            }
            outbox.countWaiting();
        } while (feed.readDueSpan(reader));
    }

    private void count() {
        int watching = ended ? 0 : feed.watchers().size();
        int slow = ended ? 0 : feed.slowWatchers();
        int events = ended ? 0 : outbox.queuedEvents();
        if (watching != reportedWatchers || slow != reportedSlow || events != reportedEvents) {
            ports.changed(watching - reportedWatchers, slow - reportedSlow, events - reportedEvents);
            reportedWatchers = watching;
            reportedSlow = slow;
            reportedEvents = events;
        }
        long bytes = ended ? 0 : outbox.heapBytes();
        if (bytes != reportedBytes) {
            ports.queued(bytes - reportedBytes);
            reportedBytes = bytes;
        }
    }

    /** @param error null = the client itself closed the stream */
    private void end(@Nullable EtcdError error) {
        if (ended) {
            return;
        }
        ended = true;
        feed.watchers().forEach(watcher -> watcher.pin.close());
        outbox.close();
        hub.close();
        try {
            hub.flush();
        } finally {
            if (error != null) {
                ports.fail(error);
            }
        }
    }
}
