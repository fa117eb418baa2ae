package dev.akkad.member.watch;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.base.Dispatch;
import dev.akkad.machine.EtcdError;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.WatchListener.WatchResponse;
import dev.akkad.member.WatchStream;
import dev.akkad.member.watch.HubReply.WatcherEvents;
import dev.akkad.mvcc.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state and logic of one watch stream. No thread, clock or actor: commands come in through {@link
 * #handle}, and effects go out through {@link SessionPorts}. {@link #accept} decides when a slow watcher leaves the
 * hub, and {@link #settle} what it is sent next.
 *
 * <p><b>A watcher's position.</b> {@link Watcher#nextRevision} is the first revision that is neither sent nor queued in
 * the {@link Outbox}. A synced watcher without events is up to date to {@code hubRevision}, because the hub reports a
 * revision only after all events up to it.
 *
 * <p><b>Actor failure.</b> This object and the mailbox outlive the actor. If it failed
 * between two commands, nothing is lost: the next incarnation calls {@link #restarted}, which drops the queued events
 * and reads them again. A response counts as sent once {@link SessionPorts#send} has returned. After any other failure
 * a command may be half done, so the stream fails and the client resumes from its last revision. That avoids duplicate
 * or missing events.
 */
final class SessionState {
    enum Next {
        GO_ON,
        STOP
    }

    static final int READS_MAX = 4;
    static final int HISTORY_REVISIONS_MAX = 1000;
    static final int HISTORY_BYTES_MAX = 512 * 1024;
    /** With more unsent responses to requests than this, the client is not reading, and the stream fails. */
    static final int ANSWERS_MAX = 100_000;

    static final String RANGE_EMPTY = "mvcc: watcher range is empty";
    static final String ID_DUPLICATE = "mvcc: duplicate watch ID provided on the WatchStream";

    private static final Dispatch<SessionState, SessionCommand, Next> HANDLE =
            Dispatch.<SessionState, SessionCommand, Next>over(SessionCommand.class)
                    .on(SessionCommand.Create.class, SessionState::onCreate)
                    .on(SessionCommand.Cancel.class, SessionState::onCancel)
                    .on(SessionCommand.RequestProgress.class, SessionState::onRequestProgress)
                    .on(SessionCommand.Recheck.class, SessionState::onRecheck)
                    .on(SessionCommand.Describe.class, SessionState::onDescribe)
                    .on(SessionCommand.AddCredit.class, SessionState::onAddCredit)
                    .on(SessionCommand.Close.class, SessionState::onClose)
                    .on(SessionCommand.Fail.class, SessionState::onFail)
                    .on(SessionCommand.ProgressDue.class, SessionState::onProgressDue)
                    .on(SessionCommand.RetryDue.class, SessionState::onRetryDue)
                    .on(SessionCommand.HistoryRead.class, SessionState::onHistoryRead)
                    .on(HubStarted.class, SessionState::onHubStarted)
                    .on(HubReply.Joined.class, SessionState::onJoined)
                    .on(HubReply.Behind.class, SessionState::onBehind)
                    .on(HubReply.Overrun.class, SessionState::onOverrun)
                    .on(HubReply.RevisionRead.class, SessionState::onRevisionRead)
                    .on(HubReply.EventsPublished.class, SessionState::onEventsPublished)
                    .on(HubReply.RevisionReached.class, SessionState::onRevisionReached)
                    .build();

    private final HubSubscriber self;
    private final Outbox outbox;
    private SessionPorts ports;

    private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
    private final Map<Long, Watcher> byTicket = new HashMap<>();
    private final Map<Long, Watcher> reads = new LinkedHashMap<>();
    private final Set<Watcher> lagging = new LinkedHashSet<>();
    /** Tickets that the hub has not answered. */
    private final Set<Long> joins = new HashSet<>();
    /** Callbacks that need the hub's revision, in request order. The first {@code asksUnderWay} await a reply. */
    private final Deque<LongConsumer> asks = new ArrayDeque<>();

    private int asksUnderWay;
    /** The latest cancel, and the revision up to which its watcher had all events; see {@link #progress}. */
    private long cancelNumber;

    private long cancelRevision;
    private int progressAsked;
    private final WatchIds ids = new WatchIds(watchers.keySet());
    /** Tickets, reads and correlations share one sequence. */
    private long numbers;

    private long correlation;
    private @Nullable HubStarted hub;
    private long hubRevision;
    private boolean killed;
    private boolean ended;
    /** The totals last reported through {@link SessionPorts#changed}. */
    private int reportedWatchers;

    private int reportedSlow;
    private int reportedEvents;

    SessionState(HubSubscriber self, Outbox outbox, SessionPorts ports) {
        this.self = self;
        this.outbox = outbox;
        this.ports = ports;
    }

    Next handle(SessionCommand command) {
        if (ended) {
            return Next.STOP;
        }
        Next next = HANDLE.apply(this, command);
        settle();
        count();
        return ended ? Next.STOP : next;
    }

    void failedOn(Object message) {
        killed = !(message instanceof SessionCommand);
    }

    /** Called by a new incarnation of the actor; see the class comment. */
    Next restarted(SessionPorts newPorts) {
        ports = newPorts;
        if (!killed) {
            return end(EtcdError.STOPPED);
        }
        killed = false;
        for (Watcher watcher : outbox.dropEvents()) {
            leaveHub(watcher);
            lag(watcher);
        }
        reads.values().forEach(this::lag);
        reads.clear();
        onRetryDue(SessionCommand.RetryDue.INSTANCE);
        settle();
        return ended ? Next.STOP : Next.GO_ON;
    }

    /** The actor has stopped permanently. */
    void stopped() {
        if (!ended) {
            end(EtcdError.STOPPED);
        }
        count();
    }

    private void count() {
        int watching = ended ? 0 : watchers.size();
        int slow = ended ? 0 : lagging.size() + reads.size();
        int events = ended ? 0 : outbox.queuedEvents();
        if (watching != reportedWatchers || slow != reportedSlow || events != reportedEvents) {
            ports.changed(watching - reportedWatchers, slow - reportedSlow, events - reportedEvents);
            reportedWatchers = watching;
            reportedSlow = slow;
            reportedEvents = events;
        }
    }

    // The client's requests.

    private Next onCreate(SessionCommand.Create command) {
        WatchStream.Create create = command.create();
        String refusal = command.permit().refusal();
        if (refusal != null) {
            return refuse(refusal);
        }
        // An empty key means the smallest one.
        KeyRange range = create.range().key().isEmpty()
                ? new KeyRange(Bytes.of(0), create.range().end())
                : create.range();
        if (create.startRevision() < 0) {
            return refuse(EtcdError.COMPACTED.text());
        }
        if (range.isEmpty()) {
            return refuse(RANGE_EMPTY);
        }
        if (create.watchId() != 0 && ids.isTaken(create.watchId())) {
            return refuse(ID_DUPLICATE);
        }
        long id = create.watchId() == 0 ? ids.pick() : create.watchId();
        EventSelection selection = new EventSelection(range, create.noPut(), create.noDelete(), create.prevKv());
        Watcher watcher = new Watcher(id, ++numbers, selection, create, command.permit());
        watchers.put(id, watcher);
        return ask(revision -> created(watcher, revision));
    }

    private Next refuse(String reason) {
        return ask(revision -> outbox.answer(Responses.refused(reason, revision)));
    }

    private void created(Watcher watcher, long revision) {
        outbox.answer(Responses.created(watcher.id, revision));
        watcher.nextRevision = watcher.startRevision == 0 ? revision + 1 : watcher.startRevision;
        if (!watcher.gone) {
            join(watcher);
            isRevoked(watcher); // permissions may have changed since the request
        }
    }

    private Next onCancel(SessionCommand.Cancel command) {
        Watcher watcher = watchers.get(command.watchId());
        if (watcher == null) {
            return ids.freeCompacted(command.watchId()) ? confirmCancel(command.watchId()) : Next.GO_ON;
        }
        boolean wasSynced = isSynced(watcher, hubRevision);
        forget(watcher);
        long delivered = outbox.drop(watcher) || !wasSynced ? 0 : hubRevision;
        cancelRevision = progressAsked == 0 ? delivered : Math.min(cancelRevision, delivered);
        cancelNumber = ++numbers;
        return confirmCancel(watcher.id);
    }

    private Next confirmCancel(long id) {
        return ask(revision -> outbox.answer(Responses.canceled(id, revision)));
    }

    private Next onRecheck(SessionCommand.Recheck command) {
        List.copyOf(watchers.values()).forEach(this::isRevoked);
        return Next.GO_ON;
    }

    /** Cancels a watch that is no longer permitted and drops its queued events; returns whether it did. */
    private boolean isRevoked(Watcher watcher) {
        String refusal = watcher.mode == Watcher.Mode.CREATING ? null : watcher.permit.refusal();
        if (refusal == null) {
            return false;
        }
        forget(watcher);
        outbox.drop(watcher);
        outbox.answer(Responses.revoked(watcher.id, refusal, hubRevision));
        return true;
    }

    private Next onRequestProgress(SessionCommand.RequestProgress command) {
        if (watchers.isEmpty()) {
            return Next.GO_ON;
        }
        cancelRevision = progressAsked++ == 0 ? Long.MAX_VALUE : cancelRevision;
        long number = ++numbers;
        return ask(revision -> progress(number, revision));
    }

    /** Answers a progress request for the watchers that existed when it was made, including any cancelled since. */
    private void progress(long number, long revision) {
        progressAsked--;
        boolean isCancelled = number < cancelNumber; // the client reads the cancellation after this response
        long delivered = isCancelled ? Math.min(revision, cancelRevision) : revision;
        List<Watcher> concerned = watchers.values().stream()
                .filter(watcher -> watcher.number < number)
                .toList();
        boolean synced = concerned.stream().allMatch(watcher -> isSynced(watcher, delivered));
        if (synced && delivered > 0 && (isCancelled || !concerned.isEmpty())) {
            outbox.progress(null, delivered);
        }
    }

    private Next onProgressDue(SessionCommand.ProgressDue command) {
        List<Watcher> due = new ArrayList<>();
        for (Watcher watcher : watchers.values()) {
            if (watcher.progressNotify && !watcher.hadEvents) {
                due.add(watcher);
            }
            watcher.hadEvents = false;
        }
        return due.isEmpty() ? Next.GO_ON : ask(revision -> notifyProgress(due, revision));
    }

    private void notifyProgress(List<Watcher> due, long revision) {
        for (Watcher watcher : due) {
            if (!watcher.gone && isSynced(watcher, revision)) {
                outbox.progress(watcher, revision);
            }
        }
    }

    /** Whether the watcher has all events up to {@code revision} and is not already past it. */
    private static boolean isSynced(Watcher watcher, long revision) {
        return watcher.mode == Watcher.Mode.SYNCED
                && revision >= watcher.startRevision
                && revision >= watcher.nextRevision - 1;
    }

    private Next onDescribe(SessionCommand.Describe command) {
        command.to().accept(StreamSummary.of(ports.client(), watchers.values(), outbox.queuedEvents()));
        return Next.GO_ON;
    }

    private Next onAddCredit(SessionCommand.AddCredit command) {
        outbox.addCredit(command.responses());
        return Next.GO_ON;
    }

    private Next onClose(SessionCommand.Close command) {
        ended = true;
        tellClose();
        return Next.STOP;
    }

    private Next onFail(SessionCommand.Fail command) {
        return end(command.error());
    }

    // The hub's replies.

    private Next onHubStarted(HubStarted started) {
        if (hub != null && hub.token() == started.token()) {
            return Next.GO_ON;
        }
        for (Watcher watcher : watchers.values()) {
            if (watcher.mode == Watcher.Mode.SYNCED) {
                watcher.nextRevision = Math.max(watcher.nextRevision, hubRevision + 1);
            }
        }
        hub = started;
        hubRevision = 0;
        byTicket.clear();
        joins.clear();
        reads.clear();
        for (Watcher watcher : watchers.values()) {
            watcher.ticket = 0;
            watcher.historyEnd = 0; // the new hub may be behind the old one
            if (watcher.mode == Watcher.Mode.SYNCED || watcher.mode == Watcher.Mode.JOINING) {
                join(watcher);
            } else if (watcher.mode != Watcher.Mode.CREATING) {
                lag(watcher);
            }
        }
        asksUnderWay = 0;
        readRevision();
        return Next.GO_ON;
    }

    private Next onJoined(HubReply.Joined joined) {
        joins.remove(joined.ticket());
        Watcher watcher = byTicket.get(joined.ticket());
        if (isCurrent(joined) && watcher != null) {
            watcher.mode = Watcher.Mode.SYNCED;
            watcher.resumed = true;
            Batches.of(joined.missed()).forEach(this::accept);
        }
        return onRevision(joined);
    }

    private Next onOverrun(HubReply.Overrun overrun) {
        Watcher watcher = isCurrent(overrun) ? byTicket.remove(overrun.ticket()) : null;
        if (watcher != null) {
            watcher.ticket = 0;
            watcher.nextRevision = Math.max(watcher.nextRevision, overrun.revision());
            watcher.historyEnd = overrun.revision() + 1;
            lag(watcher);
        }
        return onRevision(overrun);
    }

    private Next onBehind(HubReply.Behind behind) {
        joins.remove(behind.ticket());
        Watcher watcher = isCurrent(behind) ? byTicket.remove(behind.ticket()) : null;
        if (watcher != null) {
            watcher.ticket = 0;
            if (watcher.nextRevision < behind.compactRevision()) {
                compacted(watcher, behind.compactRevision());
            } else {
                watcher.historyEnd = behind.revision() + 1;
                lag(watcher);
            }
        }
        return onRevision(behind);
    }

    private Next onRevisionRead(HubReply.RevisionRead read) {
        if (isCurrent(read) && read.correlation() == correlation) {
            for (; asksUnderWay > 0; asksUnderWay--) {
                asks.remove().accept(read.revision());
            }
            readRevision();
        }
        return onRevision(read);
    }

    private Next onEventsPublished(HubReply.EventsPublished published) {
        if (isCurrent(published)) {
            published.events().forEach(this::accept);
        }
        return onRevision(published);
    }

    private Next onRevisionReached(HubReply.RevisionReached reached) {
        return onRevision(reached);
    }

    private Next onRevision(HubReply reply) {
        if (isCurrent(reply)) {
            hubRevision = reply.revision();
        }
        return Next.GO_ON;
    }

    private boolean isCurrent(HubReply reply) {
        return hub != null && hub.token() == reply.hub();
    }

    /** Queues whole revisions. If the outbox is full, the watcher leaves the hub and catches up later. */
    private void accept(WatcherEvents delivered) {
        Watcher watcher = byTicket.get(delivered.ticket());
        if (watcher == null || isRevoked(watcher)) {
            return;
        }
        long first = delivered.events().get(0).event().revision().main();
        if (outbox.room(watchers.size()) > 0) {
            outbox.events(watcher, delivered.revision(), first, delivered.events());
            watcher.nextRevision = delivered.revision() + 1;
        } else {
            watcher.nextRevision = first;
            leaveHub(watcher);
            lag(watcher);
        }
    }

    // History.

    private Next onHistoryRead(SessionCommand.HistoryRead command) {
        Watcher watcher = reads.remove(command.readId());
        if (watcher == null || watcher.gone || isRevoked(watcher)) {
            return Next.GO_ON;
        }
        if (command.result() instanceof HistoryReader.Read read) {
            queueHistory(watcher, read);
        } else if (command.result() instanceof HistoryReader.Compacted compacted) {
            compacted(watcher, compacted.compactRevision());
        } else {
            watcher.mode = Watcher.Mode.PARKED;
            ports.retryLater();
        }
        return Next.GO_ON;
    }

    private void queueHistory(Watcher watcher, HistoryReader.Read read) {
        Checks.check(
                read.nextRevision() > watcher.nextRevision && read.nextRevision() <= watcher.historyEnd,
                "%s read to %s (expected: at most %s)",
                watcher,
                read.nextRevision(),
                watcher.historyEnd);
        List<WatchEvent> events = read.events();
        if (!events.isEmpty()) {
            long last = events.get(events.size() - 1).event().revision().main();
            outbox.events(watcher, Math.max(hubRevision, last), watcher.nextRevision, events);
        }
        watcher.nextRevision = read.nextRevision();
        watcher.resumed = true;
        lag(watcher);
    }

    private Next onRetryDue(SessionCommand.RetryDue command) {
        for (Watcher watcher : watchers.values()) {
            if (watcher.mode == Watcher.Mode.PARKED) {
                lag(watcher);
            }
        }
        return Next.GO_ON;
    }

    private void compacted(Watcher watcher, long compactRevision) {
        forget(watcher);
        ids.keepCompacted(watcher.id);
        outbox.answer(Responses.compacted(watcher.id, compactRevision));
    }

    // After every command.

    /** Sends what the credit allows, then lets lagging watchers read history or rejoin while the outbox has room. */
    private void settle() {
        for (WatchResponse response = outbox.next(); response != null && !ended; response = outbox.next()) {
            ports.send(response);
            outbox.sent();
        }
        while (!ended
                && !lagging.isEmpty()
                && outbox.wantsMore(watchers.size())
                && reads.size() < READS_MAX
                && joins.size() < outbox.room(watchers.size())) {
            Watcher watcher = lagging.iterator().next();
            lagging.remove(watcher);
            if (watcher.nextRevision < watcher.historyEnd) {
                read(watcher);
            } else {
                join(watcher);
            }
        }
        if (!ended && asks.size() + outbox.queuedAnswers() > ANSWERS_MAX) {
            end(EtcdError.TOO_MANY_REQUESTS);
        }
    }

    private void read(Watcher watcher) {
        watcher.mode = Watcher.Mode.READING;
        long readId = ++numbers;
        reads.put(readId, watcher);
        ports.read(
                readId,
                new HistoryReader.Request(
                        watcher.selection,
                        watcher.nextRevision,
                        watcher.historyEnd,
                        HISTORY_REVISIONS_MAX,
                        HISTORY_BYTES_MAX));
    }

    private void join(Watcher watcher) {
        HubStarted to = Objects.requireNonNull(hub, "a watcher joins only when there is a hub");
        watcher.mode = Watcher.Mode.JOINING;
        watcher.ticket = ++numbers;
        byTicket.put(watcher.ticket, watcher);
        joins.add(watcher.ticket);
        ports.tell(
                to.hub(),
                new HubCommand.Join(
                        to.token(), self, watcher.ticket, watcher.selection, watcher.nextRevision, watcher.resumed));
    }

    private void leaveHub(Watcher watcher) {
        if (watcher.ticket != 0 && hub != null) {
            byTicket.remove(watcher.ticket);
            joins.remove(watcher.ticket);
            ports.tell(hub.hub(), new HubCommand.Leave(hub.token(), self, watcher.ticket));
            watcher.ticket = 0;
        }
    }

    private void lag(Watcher watcher) {
        if (!watcher.gone) {
            watcher.mode = Watcher.Mode.LAGGING;
            lagging.add(watcher);
        }
    }

    private void forget(Watcher watcher) {
        watcher.gone = true;
        watchers.remove(watcher.id);
        lagging.remove(watcher);
        leaveHub(watcher);
    }

    /** Calls {@code answer} with the hub's revision, after all callbacks requested earlier. */
    private Next ask(LongConsumer answer) {
        asks.add(answer);
        if (asksUnderWay == 0) {
            readRevision();
        }
        return Next.GO_ON;
    }

    private void readRevision() {
        if (hub != null && !asks.isEmpty()) {
            asksUnderWay = asks.size();
            correlation = ++numbers;
            ports.tell(hub.hub(), new HubCommand.ReadRevision(hub.token(), self, correlation));
        }
    }

    private Next end(EtcdError error) {
        ended = true;
        tellClose();
        ports.fail(error);
        return Next.STOP;
    }

    private void tellClose() {
        if (hub != null) {
            ports.tell(hub.hub(), new HubCommand.Close(hub.token(), self));
        }
    }
}
