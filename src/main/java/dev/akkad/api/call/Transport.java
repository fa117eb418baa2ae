package dev.akkad.api.call;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.Origin;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * Carries the headers and messages of one call between client and server. Used on the connection's event loop.
 *
 * <p>Implemented for gRPC over HTTP/2 ({@code GrpcExchange}), JSON over HTTP ({@code JsonTransport}) and the calls
 * of a user's program in a simulated world ({@code WorldTransport}).
 */
public interface Transport {
    // The headers that every call looks up. Netty would compute the hash of a String each time.
    AsciiString TIMEOUT = AsciiString.cached("grpc-timeout");
    AsciiString ENCODING = AsciiString.cached("grpc-encoding");
    AsciiString API_VERSION = AsciiString.cached("client-api-version");
    AsciiString HAS_LEADER = AsciiString.cached("hasleader");

    /** Receives the client's messages and the end of its stream. */
    interface Receiver extends Deframer.Sink {
        /** The client will send nothing more. */
        void onRequestEnd();

        /** So many more bytes of input wait while the transport is paused, or fewer if it is negative. */
        void onBuffered(int change);

        /** Counts the piece until the result is run, which the transport does when its socket has taken it. */
        Runnable onUnsent(Piece piece);

        /** The client has disconnected or read the response; nothing more can be sent. Called once. */
        void onClosed();
    }

    /** The first value of a header, by its lower-case name; decoded as Latin-1. */
    @Nullable
    String header(CharSequence name);

    /** The common name of the client's verified certificate; null if no certificate identifies a user. */
    @Nullable
    String peerCommonName();

    default Remote remote() {
        return Remote.UNKNOWN;
    }

    /** Null if the call came over none. */
    default @Nullable ClientConnection connection() {
        return null;
    }

    /** The reservation that the request has had before it became a call, and that outlasts the call. */
    default @Nullable Reservation reservation() {
        return null;
    }

    /** See {@link Reservation.Owner#sharesValues}. */
    default boolean sharesValues() {
        return false;
    }

    /** What the request's headers take of the heap. */
    default int headBytes() {
        return 0;
    }

    /**
     * See {@link Reservation.Owner#progress}. The call waits for its client while that has not read what was sent, or
     * has sent a message in part.
     *
     * @param awaitsRequest whether it also waits until the client has ended its request
     */
    default long progress(boolean awaitsRequest) {
        return Reservation.Owner.NOT_WAITING;
    }

    /** Whether some of what was sent waits for the client, so that an error could not follow at once. */
    default boolean hasUnread() {
        return !isWritable();
    }

    /** How much the client lets the member send ahead of what it has read, or 0 if that is unknown. */
    default int windowBytes() {
        return 0;
    }

    /** Drops what the client has not read, even after the end. The client gets an error. */
    default void drop() {}

    /** Sets the receiver; until then, input is discarded. */
    void receiver(Receiver first);

    /** Buffers further input, up to the client's flow-control window. */
    void pause();

    void resume();

    /** Whether the outbound queue has room; writes beyond it are buffered in memory. */
    boolean isWritable();

    /** Runs {@code task} once when the transport is writable again. */
    void onRoom(Runnable task);

    /** Sends the only message and ends the call with OK. */
    void answer(MessageLite message);

    /** Like {@link #answer(MessageLite)}, but in pieces as the client reads, because a range may be very large. */
    void answer(GrpcCall call, Origin origin, Response.Range range);

    /** Sends one message of a stream. */
    void send(MessageLite message);

    /** The same for a message in its {@link Frames frame}; {@code type} serves the transports that carry no frames. */
    default void send(byte[] frame, Parser<? extends MessageLite> type) {
        send(Frames.decode(frame, type));
    }

    /** Sends an encoded piece of a message. */
    void send(Piece piece);

    /** Whether it must see all parts of a message before it can send the first, to learn their length in its form. */
    default boolean measuresParts() {
        return false;
    }

    /** Takes what {@link #sendPart} will get, and sends nothing. */
    default void measurePart(byte[] frame, Parser<? extends MessageLite> type, boolean isFirst, long restBytes) {}

    /**
     * Sends a part of a stream's message, which ends in a list.
     *
     * @param frame the first has the other fields and some elements, and each later one has further elements only
     * @param restBytes the length of the parts that follow
     */
    default void sendPart(byte[] frame, Parser<? extends MessageLite> type, boolean isFirst, long restBytes) {
        if (isFirst) {
            Frames.prefix(frame, Math.toIntExact(frame.length - Frames.PREFIX_BYTES + restBytes));
        }
        Piece piece = Piece.of(frame);
        piece.bytes().skipBytes(isFirst ? 0 : Frames.PREFIX_BYTES);
        send(piece);
    }

    /** Ends the call with OK. */
    void end();

    /** Ends the call with an error. */
    void fail(GrpcError error);

    /** Ends a call inside a message that is sent in pieces, in a way that the client cannot take for its end. */
    default void abort(GrpcError error) {
        fail(error);
    }
}
