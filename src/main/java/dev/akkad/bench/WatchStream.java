package dev.akkad.bench;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Exchange;
import dev.akkad.tools.client.Rpcs.WatchCalls;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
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
        for (ProtoReader response = Responses.fields(buffer, length); response.next(); ) {
            switch (response.field()) {
                case RESPONSE_CREATED -> {
                    if (response.varint() != 0 && ++created == watchers) {
                        ready.complete(null);
                    }
                }
                case RESPONSE_CANCELED -> {
                    if (response.varint() != 0) {
                        lost(GrpcCode.CANCELLED, "a watch was canceled");
                    }
                }
                case RESPONSE_EVENTS -> stamp(field(field(response.slice(), EVENT_KV), KV_VALUE), nowNanos);
                default -> response.skip();
            }
        }
    }

    private static Bytes field(Bytes message, int number) {
        for (ProtoReader in = new ProtoReader(message); in.next(); in.skip()) {
            if (in.field() == number) {
                return in.slice();
            }
        }
        return Bytes.EMPTY;
    }

    /** Ignores values without a valid stamp: another program wrote them. */
    private void stamp(Bytes value, long nowNanos) {
        ByteBuffer stamp = ByteBuffer.wrap(value.unsafeBacking(), value.offset(), value.length());
        int number = stamp.remaining() < Template.STAMP_BYTES ? -1 : stamp.getInt();
        if (number >= 0 && number < clients.size()) {
            clients.get(number).event(stamp.getLong(), nowNanos);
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
