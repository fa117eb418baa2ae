package dev.akkad.api.call;

import dev.akkad.machine.Response;
import dev.akkad.wire.GrpcCode;
import dev.akkad.wire.GrpcError;
import dev.akkad.wire.Origin;
import dev.akkad.wire.RangeWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;

/**
 * Sends a range response in pieces, as fast as the client reads. Memory holds the key-values once, plus the encoded
 * pieces in flight.
 */
public final class RangeSender {
    /** Other calls of the loop wait while a piece is encrypted, which takes a young JVM milliseconds. */
    public static final int PIECE_BYTES_MAX = 64 * 1024;

    private final GrpcCall call;
    private final Pieces pieces;

    /** An encoded response, in one piece or more. */
    public interface Pieces {
        boolean isFinished();

        ByteBuf next();
    }

    private RangeSender(GrpcCall call, Pieces pieces) {
        this.call = call;
        this.pieces = pieces;
    }

    /**
     * Sends the range as one length-prefixed gRPC message.
     *
     * @param answer sends a message that is one piece, and ends the stream
     */
    public static void sendFrame(GrpcCall call, Origin origin, Response.Range range, Consumer<byte[]> answer) {
        RangeWriter writer = new RangeWriter(origin, range);
        if (refuseTooLong(call, writer.size())) {
            return;
        }
        byte[] first = writer.next(Frames.PREFIX_BYTES, PIECE_BYTES_MAX);
        Frames.prefix(first, (int) writer.size());
        if (writer.isFinished()) {
            call.onOnlyPiece(first.length);
            answer.accept(first);
            return;
        }
        call.write(Unpooled.wrappedBuffer(first));
        Pieces rest = new Pieces() {
            @Override
            public boolean isFinished() {
                return writer.isFinished();
            }

            @Override
            public ByteBuf next() {
                return Unpooled.wrappedBuffer(writer.next(0, PIECE_BYTES_MAX));
            }
        };
        new RangeSender(call, rest).awaitTurn();
    }

    /** @return whether the call was failed because the message exceeds gRPC's maximum size */
    public static boolean refuseTooLong(GrpcCall call, long bytes) {
        if (bytes <= Integer.MAX_VALUE) {
            return false;
        }
        call.fail(new GrpcError(
                GrpcCode.RESOURCE_EXHAUSTED,
                "grpc: trying to send message larger than max (" + bytes + " vs. " + Integer.MAX_VALUE + ")"));
        return true;
    }

    public static void send(GrpcCall call, Pieces pieces) {
        new RangeSender(call, pieces).sendPiece();
    }

    private void awaitTurn() {
        call.loop().pieces().add(this::sendPiece);
    }

    private void sendPiece() {
        if (call.isEnded()) {
            return;
        }
        if (!call.isWritable()) {
            call.onWritable(this::awaitTurn);
            return;
        }
        call.write(pieces.next());
        if (pieces.isFinished()) {
            call.onPiecesSent();
            call.complete();
        } else {
            awaitTurn();
        }
    }
}
