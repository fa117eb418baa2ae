package dev.akkad.bench;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Exchange;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import io.netty.buffer.ByteBuf;

/** A client of unary calls. */
final class UnaryClient extends Exchange implements LoadClient {
    private final Connection connection;
    private final Lane lane;
    private final Calls calls;
    private long startNanos;
    private boolean empty;

    UnaryClient(Connection connection, Lane lane, Calls calls) {
        this.connection = connection;
        this.lane = lane;
        this.calls = calls;
    }

    /** The requests of all clients of one lane. */
    interface Calls {
        String path();

        int length();

        void write(ByteBuf out);

        /** Whether a response has the expected content. */
        boolean accepts(ByteBuf buffer, int length);
    }

    @Override
    public boolean canSend() {
        return connection.isOpen();
    }

    @Override
    public void send(long dueNanos) {
        startNanos = dueNanos;
        empty = true;
        connection.open(this);
    }

    @Override
    protected String path() {
        return calls.path();
    }

    @Override
    protected boolean unary() {
        return true;
    }

    @Override
    protected int requestLength() {
        return calls.length();
    }

    @Override
    protected void writeRequest(ByteBuf out) {
        calls.write(out);
    }

    @Override
    protected void message(ByteBuf buffer, int length) {
        empty = !calls.accepts(buffer, length);
    }

    @Override
    protected void ended(GrpcCode status, String text) {
        long nowNanos = System.nanoTime();
        if (status == GrpcCode.OK && empty) {
            lane.failed(GrpcCode.NOT_FOUND, "a response without the expected result");
        } else {
            lane.ended(startNanos, nowNanos, status, text);
        }
        lane.next(this, nowNanos);
    }
}
