package dev.akkad.tools.client;

import dev.akkad.machine.wire.GrpcCode;
import io.netty.buffer.ByteBuf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One call on one stream: it supplies the request and receives the responses. An exchange that has ended can be opened
 * again, so a closed-loop client needs only one. All methods run on the connection's event loop.
 */
public abstract class Exchange {
    /** 0 while no stream is open. */
    int streamId;
    /** Bytes that may still be sent on this stream. */
    int sendWindow;
    /** Bytes received and not yet granted again. */
    int ungranted;
    /** The beginning of a message that came in several frames, with its prefix. */
    @Nullable
    ByteBuf partial;
    /** What is left to send of a message that is larger than the windows. */
    @Nullable
    ByteBuf unsent;

    /** The method's full name, such as {@code /etcdserverpb.KV/Put}. */
    protected abstract String path();

    /** Additional headers, as alternating names and values. */
    protected List<String> metadata() {
        return List.of();
    }

    /** Whether the first message is also the last. */
    protected abstract boolean unary();

    /** Length of the message that {@link #writeRequest} writes, in bytes and without gRPC's prefix. */
    protected abstract int requestLength();

    protected abstract void writeRequest(ByteBuf out);

    /** A complete response message: {@code length} bytes from the reader index, valid during the call only. */
    protected abstract void message(ByteBuf buffer, int length);

    /**
     * The call has ended.
     *
     * @param status the gRPC status, 0 on success
     * @param text the server's message, possibly empty
     */
    protected abstract void ended(GrpcCode status, String text);

    /** The call has ended and the server has not processed it, so it is safe to retry. */
    protected void refused(String text) {
        ended(GrpcCode.UNAVAILABLE, text);
    }

    /** A larger response ends the call. */
    protected int responseBytesMax() {
        return Integer.MAX_VALUE;
    }

    /** If false, responses are dropped as they arrive, and {@link #message} is never called. */
    protected boolean readsMessages() {
        return true;
    }

    /** While true, the stream's receive window is not replenished; see {@link Connection#caughtUp}. */
    protected boolean isBehind() {
        return false;
    }
}
