package dev.akkad.tools.client;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.List;

/** An exchange whose requests are encoded beforehand, and wait in order until the connection has room for them. */
public abstract class QueuedExchange extends Exchange {
    private final Connection connection;
    private final String path;
    private final boolean unary;
    private final List<String> metadata;
    private final ArrayDeque<byte[]> requests = new ArrayDeque<>(1);

    protected QueuedExchange(Connection connection, String path, boolean unary, List<String> metadata) {
        this.connection = connection;
        this.path = path;
        this.unary = unary;
        this.metadata = metadata;
    }

    public final Connection connection() {
        return connection;
    }

    /** Opens a stream with its first request; see {@link Connection#open}. */
    public final void open(byte[] request) {
        requests.clear();
        requests.add(request);
        connection.open(this);
    }

    /** Sends a request after those that wait; see {@link Connection#send}. */
    public final void send(byte[] request) {
        requests.add(request);
        connection.send(this);
    }

    /** Whether a request still waits for room. */
    protected final boolean isWaiting() {
        return !requests.isEmpty();
    }

    @Override
    protected final String path() {
        return path;
    }

    @Override
    protected final List<String> metadata() {
        return metadata;
    }

    @Override
    protected final boolean unary() {
        return unary;
    }

    @Override
    protected final int requestLength() {
        return requests.element().length;
    }

    @Override
    protected final void writeRequest(ByteBuf out) {
        out.writeBytes(requests.remove());
    }
}
