package dev.akkad.api.call;

import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.net.http.Duplex;
import dev.akkad.base.net.http.Http2Exchange;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.RequestHead;
import org.jspecify.annotations.Nullable;

/**
 * Gives every request that is not gRPC its {@link Reservation}, and counts all that is written in response, until the
 * client has read it. A call of the gateway takes the reservation over. On the connection's loop.
 */
public final class HttpAdmission implements Reservation.Owner, Duplex.Meter {
    /** A request with its exchange, but without its headers. A stream of HTTP/2 takes as much again. */
    private static final int EXCHANGE_BYTES = 2 << 10;

    private final HttpExchange exchange;
    private final Budget unsent;
    private final Reservation reservation;
    private boolean isGone;

    private HttpAdmission(HttpExchange exchange, CallPolicy policy, ClientConnection connection) {
        this.exchange = exchange;
        this.unsent = policy.unsentBudget();
        this.reservation = connection.hold(this);
    }

    /**
     * Returns null if the request has been refused, in a way that needs no memory.
     *
     * @param policy of the gateway's method, or else {@link CallPolicy#ADMINISTRATION}
     */
    public static @Nullable Reservation admit(HttpExchange exchange, CallPolicy policy) {
        ClientConnection connection = ClientConnection.of(exchange.head().channel());
        if (connection == null) {
            return Reservation.unlimited();
        }
        HttpAdmission admission = new HttpAdmission(exchange, policy, connection);
        Reservation reservation = admission.reservation;
        exchange.countIn(admission);
        int length = exchange.head().length();
        boolean isLong = length > RequestHead.SHORT_BYTES_MAX;
        // The decoder of HTTP/1 keeps a copy of a long line.
        long bytes = exchange instanceof Http2Exchange
                ? 2L * EXCHANGE_BYTES + length
                : EXCHANGE_BYTES + (isLong ? 2L : 1L) * length;
        // The only request of a connection may be a probe, which is needed most when the budgets are full.
        boolean mayBeProbe = !isLong && (!(exchange instanceof Http2Exchange stream) || stream.isAlone());
        if (!mayBeProbe && !reservation.hasRoom(policy.budget(), bytes)) {
            reservation.close();
            if (exchange instanceof Http2Exchange stream) {
                stream.refuse();
            } else {
                exchange.drop();
            }
            return null;
        }
        reservation.add(policy.budget(), bytes);
        if (policy.budget() == Budget.CALLS) { // a stream of the gateway is activity once its call is admitted
            connection.onCall();
        }
        return reservation;
    }

    @Override
    public void onUnsent(int change) {
        reservation.add(unsent, change);
    }

    @Override
    public void onGone() {
        isGone = true;
        reservation.close();
    }

    /** A client has also stalled if it keeps its side open after the response, or does not finish its body. */
    @Override
    public long progress() {
        return exchange.writesTaken()
                .orElse(exchange.hasEnded() || exchange.head().is("POST") ? 0 : NOT_WAITING);
    }

    @Override
    public void onStalled(int seconds) {
        if (seconds >= Reservation.DOWNLOAD_PATIENCE_SECONDS) {
            exchange.drop();
        }
    }

    @Override
    public boolean isInterruptible() {
        return false;
    }

    @Override
    public void onReclaimed(Budget largest, Reservation.Reason reason) {
        exchange.head().channel().eventLoop().execute(() -> {
            if (!isGone) { // Otherwise its connection may serve another request by now.
                exchange.drop();
            }
        });
    }
}
