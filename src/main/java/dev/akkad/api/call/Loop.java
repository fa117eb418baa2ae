package dev.akkad.api.call;

import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.usage.UsageTable;
import dev.akkad.base.heap.Holder;
import dev.akkad.base.heap.Reservation;
import dev.akkad.member.client.Member;
import org.jspecify.annotations.Nullable;

/** What the calls of one event loop share. Other threads may use only {@link #inbox} and {@link #offload}. */
public final class Loop {
    private final EventLoop thread;
    private final Member member;
    private final ApiSettings settings;
    private final Metrics metrics;
    private final AnswerLoss answerLoss;
    private final Oversight oversight;
    private final UsageTable usage;
    private final Inbox inbox;
    private final LeaderGuard leaderGuard;
    private final TurnClock clock;
    private final PieceQueue pieces;
    private final DelayedWatches delayedWatches;
    private final Drain drain = new Drain();

    /** Of the calls that come over no connection, as in a simulated world. */
    private @Nullable Holder unconnected;

    public Loop(
            EventLoop thread,
            Member member,
            ApiSettings settings,
            Metrics metrics,
            AnswerLoss answerLoss,
            Oversight oversight) {
        this.answerLoss = answerLoss;
        this.thread = thread;
        this.member = member;
        this.settings = settings;
        this.metrics = metrics;
        this.oversight = oversight;
        this.usage = oversight.top().newTable();
        this.inbox = new Inbox(thread);
        this.pieces = new PieceQueue(thread, inbox, thread::nanos);
        this.delayedWatches = new DelayedWatches(thread);
        this.leaderGuard = new LeaderGuard(member);
        this.clock = new TurnClock(thread::nanos, this::atEndOfTurn);
        // A read does not report its end if it closes the connection, so each drain also refreshes the clock.
        inbox.onDrain(clock::onTurnEnd);
    }

    /** @return the timer's id, which is not negative */
    public long after(long millis, Runnable task) {
        return thread.after(millis, task);
    }

    /** @return whether the timer was still pending */
    public boolean cancel(long timer) {
        return thread.cancel(timer);
    }

    public void offload(Runnable task) {
        thread.offload(task);
    }

    /** Opens the reservation of a call on this connection. */
    public Reservation hold(@Nullable ClientConnection connection, Reservation.Owner owner) {
        if (connection != null) {
            return connection.hold(owner);
        }
        if (unconnected == null) {
            unconnected = member.heap().connect(Remote.UNKNOWN.name(), Remote.UNKNOWN.address());
        }
        return unconnected.hold(owner);
    }

    public Member member() {
        return member;
    }

    public ApiSettings settings() {
        return settings;
    }

    public Metrics metrics() {
        return metrics;
    }

    AnswerLoss answerLoss() {
        return answerLoss;
    }

    public Oversight oversight() {
        return oversight;
    }

    public UsageTable usage() {
        return usage;
    }

    /** The exact time; {@link #clock} is cheaper. */
    public long nanos() {
        return thread.nanos();
    }

    public Inbox inbox() {
        return inbox;
    }

    public LeaderGuard leaderGuard() {
        return leaderGuard;
    }

    public TurnClock clock() {
        return clock;
    }

    PieceQueue pieces() {
        return pieces;
    }

    public DelayedWatches delayedWatches() {
        return delayedWatches;
    }

    public Drain drain() {
        return drain;
    }

    public void atEndOfTurn(Runnable task) {
        inbox.atEndOfTurn(task);
    }
}
