package dev.akkad.member.watch;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A session's side of its channel to the {@link WatchHub}. Commands wait here until {@link #flush}. */
final class HubLink {
    private final HubSubscriber self;
    private final SessionPorts ports;
    private final Queue<HubCommand> unsent = new ArrayDeque<>();
    /** Callbacks that need the hub's revision, in request order. The first {@code asksUnderWay} await a reply. */
    private final Queue<LongConsumer> asks = new ArrayDeque<>();

    private int asksUnderWay;
    private long correlation;
    private long tickets;
    private @Nullable HubStarted hub;
    private long revision;
    private boolean isHolding;
    private boolean owesAcknowledgement;

    HubLink(HubSubscriber self, SessionPorts ports) {
        this.self = self;
        this.ports = ports;
    }

    boolean isCurrent(HubToken token) {
        return hub != null && hub.token() == token;
    }

    /** Nothing that was told to the previous hub will be answered. */
    void switchTo(HubStarted started) {
        hub = started;
        revision = 0;
        asksUnderWay = 0;
        owesAcknowledgement = false;
    }

    /** Of the last reply that was handled; 0 = none from this hub. */
    long revision() {
        return revision;
    }

    void reached(long reported) {
        revision = reported;
    }

    /** @return the ticket of the registration */
    long join(Watcher watcher) {
        HubToken token = Objects.requireNonNull(hub, "a watcher joins only when there is a hub")
                .token();
        unsent.add(new HubCommand.Join(
                token, self, ++tickets, watcher.selection, watcher.nextRevision, watcher.resumed, watcher.pin));
        return tickets;
    }

    void leave(long ticket) {
        if (hub != null) {
            unsent.add(new HubCommand.Leave(hub.token(), self, ticket));
        }
    }

    void onSpans() {
        owesAcknowledgement = true;
    }

    /** Call when no span is left to read. */
    void acknowledge() {
        if (hub != null && owesAcknowledgement) {
            unsent.add(new HubCommand.Acknowledge(hub.token(), self, revision));
            owesAcknowledgement = false;
        }
    }

    /** Lets the hub collect events until the timer causes a {@link #release}. */
    void hold() {
        if (hub != null && !isHolding) {
            ports.retryLater();
            unsent.add(new HubCommand.Hold(hub.token(), self));
            isHolding = true;
        }
    }

    void release() {
        if (isHolding) {
            askRevision(unused -> {});
            isHolding = false;
        }
    }

    void close() {
        asks.clear();
        if (hub != null) {
            unsent.add(new HubCommand.Close(hub.token(), self));
        }
    }

    /** Calls {@code answer} with the hub's revision, after all callbacks requested earlier. */
    void askRevision(LongConsumer answer) {
        asks.add(answer);
    }

    int asks() {
        return asks.size();
    }

    void onRevisionRead(HubReply.RevisionRead read) {
        for (; read.correlation() == correlation && asksUnderWay > 0; asksUnderWay--) {
            asks.element().accept(read.revision());
            asks.remove();
        }
    }

    void flush() {
        if (hub == null) {
            return;
        }
        if (asksUnderWay == 0 && !asks.isEmpty()) {
            asksUnderWay = asks.size();
            unsent.add(new HubCommand.ReadRevision(hub.token(), self, ++correlation));
        }
        for (; !unsent.isEmpty(); unsent.remove()) {
            ports.tell(hub.hub(), unsent.element());
        }
    }
}
