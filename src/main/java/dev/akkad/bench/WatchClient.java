package dev.akkad.bench;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Exchange;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import io.netty.buffer.ByteBuf;

/** Puts a key and waits for the answer and for one event from each watcher. */
final class WatchClient extends Exchange implements LoadClient {
    private final int number;
    private final Connection connection;
    private final Lane lane;
    private final Template put;
    private final KeySpace space;
    private final int watchers;

    private long startNanos;
    private int eventsMissing;
    private boolean answered;

    WatchClient(int number, Connection connection, Lane lane, Template put, KeySpace space, int watchers) {
        this.number = number;
        this.connection = connection;
        this.lane = lane;
        this.put = put;
        this.space = space;
        this.watchers = watchers;
    }

    @Override
    public boolean canSend() {
        return connection.isOpen();
    }

    @Override
    public void send(long dueNanos) {
        startNanos = dueNanos;
        eventsMissing = watchers;
        answered = false;
        connection.open(this);
    }

    /** A watcher saw the put that began at {@code putNanos}. Events of an earlier, failed put are ignored. */
    void event(long putNanos, long nowNanos) {
        if (putNanos != startNanos || eventsMissing == 0) {
            return;
        }
        lane.succeeded(putNanos, nowNanos);
        if (--eventsMissing == 0 && answered) {
            lane.next(this, nowNanos);
        }
    }

    @Override
    protected String path() {
        return KvCalls.PUT.path();
    }

    @Override
    protected boolean unary() {
        return true;
    }

    @Override
    protected int requestLength() {
        return put.length();
    }

    @Override
    protected void writeRequest(ByteBuf out) {
        put.key(lane.random().nextInt(space.keys())).stamp(number, startNanos).write(out);
    }

    @Override
    protected void message(ByteBuf buffer, int length) {
        // Only the status matters.
    }

    @Override
    protected void ended(GrpcCode status, String text) {
        answered = true;
        if (status != GrpcCode.OK) {
            eventsMissing = 0;
            lane.failed(status, text);
            lane.next(this, System.nanoTime());
        } else if (eventsMissing == 0) {
            lane.next(this, System.nanoTime());
        }
    }
}
