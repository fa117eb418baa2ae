package dev.akkad.api.call;

import dev.akkad.api.metrics.Metrics;
import dev.akkad.member.Member;
import io.vertx.core.Context;
import io.vertx.core.Vertx;

/** What the calls of one event loop share. Everything but {@link #inbox} is used on that loop only. */
public final class Loop {
    private final Vertx vertx;
    private final Member member;
    private final ApiSettings settings;
    private final Metrics metrics;
    private final AnswerLoss answerLoss;
    private final Inbox inbox;
    private final EventProtos events = new EventProtos();
    private final LeaderGuard leaderGuard;
    private final TurnClock clock;
    private final PieceQueue pieces;
    private final Drain drain = new Drain();

    public Loop(
            Vertx vertx, Context context, Member member, ApiSettings settings, Metrics metrics, AnswerLoss answerLoss) {
        this.answerLoss = answerLoss;
        this.vertx = vertx;
        this.member = member;
        this.settings = settings;
        this.metrics = metrics;
        this.inbox = new Inbox(context);
        this.pieces = new PieceQueue(context, inbox, System::nanoTime);
        this.leaderGuard = new LeaderGuard(member);
        this.clock = new TurnClock(this::atEndOfTurn);
        // Vert.x swallows the end of a connection's first read, so each drain also refreshes the clock.
        inbox.onDrain(clock::onTurnEnd);
    }

    public Vertx vertx() {
        return vertx;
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

    public EventProtos events() {
        return events;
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

    public Drain drain() {
        return drain;
    }

    public void atEndOfTurn(Runnable task) {
        inbox.atEndOfTurn(task);
    }
}
