package dev.akkad.api.http;

import dev.akkad.api.call.ClientConnection;
import dev.akkad.heap.Budget;
import dev.akkad.heap.Holding;
import io.vertx.core.Future;

/** Counts a page until its client has taken it, and closes the connection if it is reclaimed before. */
record UnreadPage(ClientConnection connection) implements Holding.Owner {
    /** A request and its response, without the page. */
    private static final int EXCHANGE_BYTES = 2 << 10;

    /** A page is never refused, because probes and metrics are needed most when the budgets are full. */
    void count(int pageBytes, Future<Void> sent) {
        connection.onCall();
        if (!sent.isComplete()) {
            Holding holding = connection.hold(this);
            holding.add(Budget.RESPONSES, (long) EXCHANGE_BYTES + pageBytes);
            sent.onComplete(result -> holding.close());
        }
    }

    @Override
    public long progress() {
        return 0;
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public void onReclaimed(Budget largest, Holding.Reason reason) {
        connection.closeAtOnce();
    }
}
