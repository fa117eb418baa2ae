package dev.akkad.bench;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchProgressRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.QueuedExchange;
import dev.akkad.tools.client.Rpcs.WatchCalls;
import dev.akkad.tools.load.Lane;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One stream with several watches. Unlike a client's, it is not resumed: a watch that ends is an error of the load. */
final class WatchStream extends QueuedExchange {
    private static final int RESPONSE_CREATED = 3;
    private static final int RESPONSE_CANCELED = 4;
    private static final int RESPONSE_EVENTS = 11;
    private static final byte[] PROGRESS = WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build()
            .toByteArray();

    interface EventReader {
        /** Reads as much of one event as it needs. */
        void read(CodedInputStream event, long nowNanos) throws IOException;
    }

    private final Lane lane;
    private final EventReader events;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private int uncreated;
    private boolean isOver;

    WatchStream(Connection connection, List<String> metadata, Lane lane, EventReader events) {
        super(connection, WatchCalls.WATCH.path(), false, metadata);
        this.lane = lane;
        this.events = events;
    }

    /** Completes when all watches are created. Any thread may call it. */
    CompletableFuture<Void> begin(List<WatchCreateRequest> watches) {
        connection().loop().execute(() -> {
            uncreated = watches.size();
            open(create(watches.getFirst()));
            watches.stream().skip(1).forEach(watch -> send(create(watch)));
        });
        return ready;
    }

    private static byte[] create(WatchCreateRequest watch) {
        return WatchRequest.newBuilder().setCreateRequest(watch).build().toByteArray();
    }

    /** Nothing waits for the answer: etcd gives none while a watcher is behind. */
    void askForProgress() {
        if (!isOver && !isWaiting()) {
            send(PROGRESS);
        }
    }

    @Override
    protected void message(ByteBuf buffer, int length) {
        long nowNanos = System.nanoTime();
        try {
            CodedInputStream in = Responses.open(buffer, length);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                readField(in, tag, nowNanos);
            }
        } catch (IOException e) {
            throw Responses.invalid(e);
        }
    }

    private void readField(CodedInputStream in, int tag, long nowNanos) throws IOException {
        switch (WireFormat.getTagFieldNumber(tag)) {
            case RESPONSE_CREATED -> {
                if (in.readBool()) {
                    created(in);
                }
            }
            case RESPONSE_CANCELED -> {
                if (in.readBool()) {
                    lost(GrpcCode.CANCELLED, "a watch was canceled");
                }
            }
            case RESPONSE_EVENTS -> readEvent(in, nowNanos);
            default -> in.skipField(tag);
        }
    }

    /** A watch that the server refuses is created and canceled in one response, which has no events. */
    private void created(CodedInputStream rest) throws IOException {
        if (Responses.seek(rest, RESPONSE_CANCELED) && rest.readBool()) {
            lost(GrpcCode.CANCELLED, "a watch was canceled");
        } else if (--uncreated == 0) {
            ready.complete(null);
        }
    }

    private void readEvent(CodedInputStream in, long nowNanos) throws IOException {
        int responseLimit = in.pushLimit(in.readRawVarint32());
        events.read(in, nowNanos);
        in.skipRawBytes(in.getBytesUntilLimit());
        in.popLimit(responseLimit);
    }

    @Override
    protected void ended(GrpcCode status, String text) {
        isOver = true;
        lost(status, text.isEmpty() ? "a watch stream has ended" : text);
    }

    private void lost(GrpcCode status, String text) {
        lane.failed(status, text);
        ready.completeExceptionally(new BenchException(status + " " + text));
    }
}
