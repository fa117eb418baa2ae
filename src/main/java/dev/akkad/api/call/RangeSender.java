package dev.akkad.api.call;

import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.StoredKeyValues;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.RangeParts;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.Origin;
import dev.akkad.machine.wire.RangeWriter;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.auth.Credentials;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a range response in pieces, as fast as the client reads. Memory holds the key-values once, or of a long
 * response one of its {@link RangeParts}, plus the encoded pieces in flight.
 *
 * <p>If a part cannot be read, the stream is reset inside the message. Some clients take any complete message for the
 * response, whatever status follows it.
 */
public final class RangeSender {
    /** Other calls of the loop wait while a piece is encrypted, which takes a young JVM milliseconds. */
    public static final int PIECE_BYTES_MAX = 64 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(RangeSender.class);

    private final GrpcCall call;
    private final Pieces pieces;
    private RangeParts parts;

    /** An encoded response, in one piece or more. */
    public interface Pieces {
        boolean isFinished();

        /** Whether it has used up its key-values, and more must follow. */
        boolean needsPart();

        void add(List<KeyValue> part);

        Piece next();
    }

    private RangeSender(GrpcCall call, Response.Range range, Pieces pieces) {
        this.call = call;
        this.pieces = pieces;
        this.parts = range.parts();
    }

    /**
     * Sends the range as one length-prefixed gRPC message.
     *
     * @param answer sends a message that is one piece, and ends the stream
     */
    public static void sendFrame(GrpcCall call, Origin origin, Response.Range range, Consumer<Piece> answer) {
        RangeWriter writer = new RangeWriter(origin, range);
        if (refuseTooLong(call, writer.size())) {
            return;
        }
        FramedRange message = new FramedRange(writer);
        Piece first = message.first();
        if (message.isFinished()) {
            call.onOnlyPiece(first.bytes().readableBytes());
            answer.accept(first);
        } else {
            call.write(first);
            new RangeSender(call, range, message).awaitTurn();
        }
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

    public static void send(GrpcCall call, Response.Range range, Pieces pieces) {
        new RangeSender(call, range, pieces).sendPiece();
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
        if (pieces.needsPart()) {
            // The whole range was permitted and audited once. As in etcd, a token that expires now changes nothing.
            call.loop().member().as(Credentials.SELF).submit(parts.next(), new PartReply());
            return;
        }

        call.write(pieces.next());
        if (!pieces.isFinished()) {
            awaitTurn();
            return;
        }
        call.onPiecesSent();
        call.complete();
    }

    private void onPart(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            LOG.warn(
                    "broke off a list for {}: {}",
                    call.record().remote(),
                    refused.error().text());
            call.refuse(refused.error());
        } else {
            StoredKeyValues part = (StoredKeyValues) ((Response.Range) ((Outcome.Done) outcome).response()).kvs();
            try {
                parts = parts.after(part);
                pieces.add(part);
            } catch (IllegalStateException e) {
                LOG.error("cannot continue a response", e);
                call.fail(GrpcErrors.internal(String.valueOf(e.getMessage())));
            }
        }
        awaitTurn();
    }

    private final class PartReply implements Reply<Outcome> {
        private long readNanos;

        @Override
        public boolean isWanted() {
            return !call.isEnded();
        }

        @Override
        public void onRead(long nanos) {
            readNanos += nanos;
        }

        @Override
        public void complete(Outcome outcome) {
            call.loop().inbox().execute(() -> {
                call.record().onRead(readNanos);
                onPart(outcome);
            });
        }
    }
}
