package dev.akkad.sim.engine.worlds;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.akkad.api.call.Frames;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.Piece;
import dev.akkad.api.call.RangeSender;
import dev.akkad.api.call.Transport;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.Origin;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The member's end of an {@link Exchange}. It has no flow control: the client always has room. */
final class WorldTransport implements Transport {
    private final Exchange exchange;
    private final Map<String, String> headers;
    private final Queue<Consumer<Receiver>> held = new ArrayDeque<>();
    private final ByteArrayOutputStream pieces = new ByteArrayOutputStream();
    private @Nullable Receiver receiver;
    private boolean isPaused;

    WorldTransport(Exchange exchange, Map<String, String> headers) {
        this.exchange = exchange;
        this.headers = headers;
    }

    /** Something has come from the client. */
    void receive(Consumer<Receiver> input) {
        held.add(input);
        passOn();
    }

    private void passOn() {
        while (receiver != null && !isPaused && !held.isEmpty()) {
            held.remove().accept(receiver);
        }
    }

    /** The call is over, or its client is gone. */
    void close() {
        Receiver last = receiver;
        receiver = null;
        if (last != null) {
            last.onClosed();
        }
    }

    @Override
    public @Nullable String header(CharSequence name) {
        return headers.get(name.toString());
    }

    @Override
    public @Nullable String peerCommonName() {
        return null;
    }

    @Override
    public void receiver(Receiver first) {
        receiver = first;
    }

    @Override
    public void pause() {
        isPaused = true;
    }

    @Override
    public void resume() {
        isPaused = false;
        passOn();
    }

    @Override
    public boolean isWritable() {
        return true;
    }

    @Override
    public void onRoom(Runnable task) {
        task.run();
    }

    @Override
    public void answer(MessageLite message) {
        send(message);
        end();
    }

    @Override
    public void answer(GrpcCall call, Origin origin, Response.Range range) {
        RangeSender.sendFrame(call, origin, range, frame -> {
            send(frame);
            end();
        });
    }

    @Override
    public void send(MessageLite message) {
        exchange.fromMember(message.toByteArray());
    }

    @Override
    public void send(Piece piece) {
        pieces.writeBytes(ByteBufUtil.getBytes(piece.bytes()));
    }

    @Override
    public void sendPart(byte[] frame, Parser<? extends MessageLite> type, boolean isFirst, long restBytes) {
        Transport.super.sendPart(frame, type, isFirst, restBytes);
        if (restBytes == 0) {
            sendPieces();
        }
    }

    private void sendPieces() {
        exchange.fromMember(Arrays.copyOfRange(pieces.toByteArray(), Frames.PREFIX_BYTES, pieces.size()));
        pieces.reset();
    }

    /** A unary call's message in pieces counts only if no error follows. */
    @Override
    public void end() {
        if (pieces.size() > 0) {
            sendPieces();
        }
        exchange.endedByMember(new GrpcError(GrpcCode.OK, ""));
    }

    @Override
    public void fail(GrpcError error) {
        exchange.endedByMember(error);
    }
}
