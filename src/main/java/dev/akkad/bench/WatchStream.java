package dev.akkad.bench;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Exchange;
import dev.akkad.tools.client.Rpcs.WatchCalls;
import dev.akkad.tools.load.Lane;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One stream with several identical watchers. Passes each event to the client whose put caused it. */
final class WatchStream extends Exchange {
    private static final int RESPONSE_CREATED = 3;
    private static final int RESPONSE_CANCELED = 4;
    private static final int RESPONSE_EVENTS = 11;
    private static final int EVENT_KV = 2;
    private static final int KV_VALUE = 5;

    private final byte[] create;
    private final int watchers;
    private final Lane lane;
    private final List<WatchClient> clients;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private int created;

    /** @param clients by the number in their stamps */
    WatchStream(byte[] create, int watchers, Lane lane, List<WatchClient> clients) {
        this.create = create;
        this.watchers = watchers;
        this.lane = lane;
        this.clients = clients;
    }

    /** Completes when all watchers are created. */
    CompletableFuture<Void> begin(Connection connection) {
        connection.loop().execute(() -> {
            connection.open(this);
            for (int i = 1; i < watchers; i++) {
                connection.send(this);
            }
        });
        return ready;
    }

    @Override
    protected String path() {
        return WatchCalls.WATCH.path();
    }

    @Override
    protected boolean unary() {
        return false;
    }

    @Override
    protected int requestLength() {
        return create.length;
    }

    @Override
    protected void writeRequest(ByteBuf out) {
        out.writeBytes(create);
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
                if (in.readBool() && ++created == watchers) {
                    ready.complete(null);
                }
            }
            case RESPONSE_CANCELED -> {
                if (in.readBool()) {
                    lost(GrpcCode.CANCELLED, "a watch was canceled");
                }
            }
            case RESPONSE_EVENTS -> passEvent(in, nowNanos);
            default -> in.skipField(tag);
        }
    }

    private void passEvent(CodedInputStream in, long nowNanos) throws IOException {
        int responseLimit = in.pushLimit(in.readRawVarint32());
        if (Responses.seek(in, EVENT_KV)) {
            int eventLimit = in.pushLimit(in.readRawVarint32());
            passStamp(in, nowNanos);
            in.popLimit(eventLimit);
        }
        in.skipRawBytes(in.getBytesUntilLimit());
        in.popLimit(responseLimit);
    }

    /** Ignores values without a valid stamp: another program wrote them. */
    private void passStamp(CodedInputStream keyValue, long nowNanos) throws IOException {
        if (!Responses.seek(keyValue, KV_VALUE) || keyValue.readRawVarint32() < Template.STAMP_BYTES) {
            return;
        }
        // A stamp is big-endian.
        int number = Integer.reverseBytes(keyValue.readRawLittleEndian32());
        if (number >= 0 && number < clients.size()) {
            clients.get(number).event(Long.reverseBytes(keyValue.readRawLittleEndian64()), nowNanos);
        }
    }

    @Override
    protected void ended(GrpcCode status, String text) {
        lost(status, text.isEmpty() ? "a watch stream has ended" : text);
    }

    private void lost(GrpcCode status, String text) {
        lane.failed(status, text);
        ready.completeExceptionally(new BenchException(status + " " + text));
    }
}
