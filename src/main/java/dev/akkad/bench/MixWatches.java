package dev.akkad.bench;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchProgressRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Exchange;
import dev.akkad.tools.client.Rpcs.WatchCalls;
import dev.akkad.tools.load.Lane;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The one watch stream of an API server. Events are read and dropped; a watch that ends is an error. */
final class MixWatches extends Exchange {
    private static final int RESPONSE_CREATED = 3;
    private static final int RESPONSE_CANCELED = 4;
    private static final byte[] PROGRESS = WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build()
            .toByteArray();

    private final Connection connection;
    private final Lane lane;
    private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private int uncreated;
    private boolean over;

    MixWatches(Connection connection, Lane lane) {
        this.connection = connection;
        this.lane = lane;
    }

    /** Completes when all watches are created. */
    CompletableFuture<Void> begin(List<WatchCreateRequest> watches) {
        uncreated = watches.size();
        for (WatchCreateRequest watch : watches) {
            send(WatchRequest.newBuilder().setCreateRequest(watch).build().toByteArray());
        }
        return ready;
    }

    /** Nothing waits for the answer: etcd gives none while a watcher is behind. */
    void askForProgress() {
        if (!over && unsent.isEmpty()) {
            send(PROGRESS);
        }
    }

    private void send(byte[] request) {
        unsent.add(request);
        connection.send(this);
    }

    @Override
    protected String path() {
        return WatchCalls.WATCH.path();
    }

    @Override
    protected List<String> metadata() {
        return List.of("hasleader", "true");
    }

    @Override
    protected boolean unary() {
        return false;
    }

    @Override
    protected int requestLength() {
        return unsent.element().length;
    }

    @Override
    protected void writeRequest(ByteBuf out) {
        out.writeBytes(unsent.remove());
    }

    @Override
    protected void message(ByteBuf buffer, int length) {
        if (Responses.isSet(buffer, length, RESPONSE_CANCELED)) {
            lost(GrpcCode.CANCELLED, "a watch was canceled");
        } else if (uncreated > 0 && Responses.isSet(buffer, length, RESPONSE_CREATED) && --uncreated == 0) {
            ready.complete(null);
        }
    }

    @Override
    protected void ended(GrpcCode status, String text) {
        over = true;
        lost(status, text.isEmpty() ? "a watch stream has ended" : text);
    }

    private void lost(GrpcCode status, String text) {
        lane.failed(status, text);
        ready.completeExceptionally(new BenchException(status + " " + text));
    }
}
