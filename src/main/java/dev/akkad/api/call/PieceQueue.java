package dev.akkad.api.call;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets the large answers of one event loop send their pieces in turn, and the loop read its sockets in between. On the
 * loop only; an answer has one task here at most.
 *
 * <p>Pieces go on for as long as the loop's other work has just taken. So a request on a quiet loop waits for one
 * piece, however many lists are read, and lists still get their share of a busy loop.
 */
final class PieceQueue {
    static final long SHARE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);

    private final EventLoop eventLoop;
    private final Inbox inbox;
    private final LongSupplier nanos;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean isRunning;
    private long pausedNanos;
    private long untilNanos;

    PieceQueue(EventLoop eventLoop, Inbox inbox, LongSupplier nanos) {
        this.eventLoop = eventLoop;
        this.inbox = inbox;
        this.nanos = nanos;
    }

    void add(Runnable sendPiece) {
        waiting.add(sendPiece);
        if (!isRunning) {
            isRunning = true;
            inbox.atEndOfTurn(this::pause);
        }
    }

    private void pause() {
        pausedNanos = nanos.getAsLong();
        eventLoop.afterReading(this::resume);
    }

    private void resume() {
        long now = nanos.getAsLong();
        untilNanos = now + Math.min(now - pausedNanos, SHARE_NANOS_MAX);
        inbox.execute(this::sendOne);
    }

    private void sendOne() {
        try {
            waiting.remove().run();
        } finally {
            inbox.atEndOfTurn(this::goOn); // after the flush, which encrypts the piece
        }
    }

    private void goOn() {
        if (waiting.isEmpty()) {
            isRunning = false;
        } else if (nanos.getAsLong() - untilNanos < 0) {
            inbox.execute(this::sendOne);
        } else {
            pause();
        }
    }
}
