package dev.akkad.api.http;

import dev.akkad.api.call.ClientConnection;
import dev.akkad.heap.Budget;
import dev.akkad.heap.Holding;
import dev.akkad.net.http.Http2Exchange;
import dev.akkad.net.http.HttpExchange;

/**
 * What a plain request over HTTP/2 holds of the heap's pool, until its client has read the response. HTTP/1 needs no
 * account, because a connection has one request at a time. On the connection's loop.
 */
public final class PageMemory implements Holding.Owner, Http2Exchange.Account {
    /** A stream with its exchange and a short response, without the request's headers. */
    private static final int STREAM_BYTES = 4 << 10;

    private final Http2Exchange exchange;
    private final Holding holding;

    private PageMemory(Http2Exchange exchange, ClientConnection connection) {
        this.exchange = exchange;
        this.holding = connection.hold(this);
    }

    /** Returns whether to serve the request. If not, it has been refused in a way that needs no memory. */
    public static boolean admit(HttpExchange exchange, Budget budget) {
        ClientConnection connection = ClientConnection.of(exchange.head().channel());
        if (connection == null) {
            return true;
        }
        if (exchange instanceof Http2Exchange stream && !new PageMemory(stream, connection).take(budget)) {
            return false;
        }
        if (budget == Budget.CALLS) { // a stream of the gateway is activity once its call is admitted
            connection.onCall();
        }
        return true;
    }

    private boolean take(Budget budget) {
        long bytes = (long) STREAM_BYTES + exchange.head().length();
        // The only request of a connection may be a probe.
        if (!exchange.isAlone() && !holding.hasRoom(budget, bytes)) {
            holding.close();
            exchange.refuse();
            return false;
        }
        holding.add(budget, bytes);
        exchange.countIn(this);
        return true;
    }

    /** A page is never refused for its size, because probes and metrics are needed most when the budgets are full. */
    @Override
    public void onResponse(int bytes) {
        holding.add(Budget.RESPONSES, bytes);
    }

    @Override
    public void onStreamClosed() {
        holding.close();
    }

    /** Until its response is complete, a gateway call tells for itself whether its client has stalled. */
    @Override
    public long progress() {
        return exchange.hasEnded() ? exchange.writesTaken().orElse(0) : NOT_WAITING;
    }

    @Override
    public void onStalled(int seconds) {
        if (seconds >= Holding.DOWNLOAD_PATIENCE_SECONDS) {
            exchange.drop();
        }
    }

    @Override
    public boolean isInterruptible() {
        return false;
    }

    @Override
    public void onReclaimed(Budget largest, Holding.Reason reason) {
        exchange.head().channel().eventLoop().execute(exchange::drop);
    }
}
