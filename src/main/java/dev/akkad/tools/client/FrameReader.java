package dev.akkad.tools.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.machine.wire.GrpcCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Splits incoming bytes into HTTP/2 frames, and a stream's data into gRPC messages. */
final class FrameReader {
    private static final int GRPC_PREFIX_BYTES = 5;
    private static final int MESSAGE_BYTES_MAX = 1 << 30;

    /** Limit on the frames of one header block; four full frames already reach the decoder's limit. */
    private static final int CONTINUATIONS_MAX = 64;

    private static final int PAYLOAD_BYTES_MAX = (1 << 24) - 1;
    /** The beginning of an HTTP/1 response, read as a frame's length. */
    private static final int HTTP_1 = 'H' << 16 | 'T' << 8 | 'T';

    private final Connection connection;
    private final ResponseHeaders headers = new ResponseHeaders();
    /** An incomplete frame. */
    private @Nullable ByteBuf rest;
    /** A header block awaiting CONTINUATION frames. */
    private @Nullable ByteBuf block;

    private boolean blockEndsStream;
    private int continuations;

    FrameReader(Connection connection) {
        this.connection = connection;
    }

    /** Takes ownership of the buffer. */
    void read(ByteBuf fresh) throws Http2Exception {
        ByteBuf data = fresh;
        if (rest != null) {
            data = rest.writeBytes(fresh);
            fresh.release();
            rest = null;
        }
        try {
            while (data.readableBytes() >= Frame.HEADER_BYTES && !connection.isLost()) {
                int start = data.readerIndex();
                int length = data.getUnsignedMedium(start);
                if (length > Frame.DEFAULT_PAYLOAD_BYTES) {
                    expect(length != HTTP_1, "this port speaks HTTP/1, not gRPC: use the member's client URL");
                    throw Http2Exception.connectionError(Http2Error.FRAME_SIZE_ERROR, "frame of %d bytes", length);
                }
                if (data.readableBytes() < Frame.HEADER_BYTES + length) {
                    break;
                }
                data.readerIndex(start + Frame.HEADER_BYTES);
                int streamId = data.getInt(start + 5) & Integer.MAX_VALUE;
                frame(data, length, data.getByte(start + 3), data.getByte(start + 4), streamId);
                data.readerIndex(start + Frame.HEADER_BYTES + length);
            }
            if (data.isReadable() && !connection.isLost()) {
                rest = data.alloc().buffer(2 * Frame.DEFAULT_PAYLOAD_BYTES).writeBytes(data);
            }
        } finally {
            data.release();
        }
    }

    void release() {
        if (rest != null) {
            rest.release();
            rest = null;
        }
        if (block != null) {
            block.release();
            block = null;
        }
    }

    private void frame(ByteBuf data, int length, int type, int flags, int streamId) throws Http2Exception {
        int end = data.readerIndex() + length;
        expect(fits(type, length), "a frame of type %d with %d bytes", type, length);
        expect((block != null) == (type == Frame.CONTINUATION), "a frame of type %d out of place", type);
        switch (type) {
            case Frame.DATA -> data(data, length, flags, streamId);
            case Frame.HEADERS -> headers(data, end, flags, streamId);
            case Frame.CONTINUATION -> continuation(data, end, flags, streamId);
            case Frame.RST_STREAM -> {
                int code = data.readInt();
                String text = "stream reset with error " + code;
                if (code == Frame.REFUSED_STREAM) {
                    connection.streamRefused(streamId, text);
                } else {
                    connection.streamEnded(streamId, ofReset(code), text);
                }
            }
            case Frame.SETTINGS -> {
                if ((flags & Frame.ACK) == 0) {
                    while (data.readerIndex() < end) {
                        setting(data.readUnsignedShort(), data.readUnsignedInt());
                    }
                    connection.settingsEnd();
                }
            }
            case Frame.PING -> {
                if ((flags & Frame.ACK) == 0) {
                    connection.ping(data.readLong());
                }
            }
            case Frame.GOAWAY -> {
                int last = data.readInt() & Integer.MAX_VALUE;
                int code = data.readInt();
                connection.goAway(last, code, data.toString(data.readerIndex(), end - data.readerIndex(), UTF_8));
            }
            case Frame.WINDOW_UPDATE -> connection.granted(streamId, data.readInt() & Integer.MAX_VALUE);
            default -> {
                // Frames of unknown types are to be ignored.
            }
        }
    }

    private static boolean fits(int type, int length) {
        return switch (type) {
            case Frame.RST_STREAM, Frame.WINDOW_UPDATE -> length == 4;
            case Frame.SETTINGS -> length % 6 == 0;
            case Frame.PING -> length == 8;
            case Frame.GOAWAY -> length >= 8;
            default -> true;
        };
    }

    private static void expect(boolean holds, String otherwise, Object... values) throws Http2Exception {
        if (!holds) {
            throw Http2Exception.connectionError(Http2Error.PROTOCOL_ERROR, otherwise, values);
        }
    }

    private void setting(int setting, long value) throws Http2Exception {
        boolean isValid = switch (setting) {
            case Frame.SETTING_MAX_FRAME_SIZE -> value >= Frame.DEFAULT_PAYLOAD_BYTES && value <= PAYLOAD_BYTES_MAX;
            case Frame.SETTING_INITIAL_WINDOW_SIZE -> value <= Integer.MAX_VALUE;
            default -> true;
        };
        expect(isValid, "setting %d of %d", setting, value);
        connection.setting(setting, value);
    }

    /** Reads the padding length and skips {@code skipped} more bytes; returns the index where the content ends. */
    private static int content(ByteBuf data, int frameEnd, int flags, int skipped) throws Http2Exception {
        int end = frameEnd;
        if ((flags & Frame.PADDED) != 0) {
            end -= data.readerIndex() < frameEnd ? data.readUnsignedByte() : 1;
        }
        expect(data.readerIndex() + skipped <= end, "a frame that is shorter than its padding");
        data.skipBytes(skipped);
        return end;
    }

    private void headers(ByteBuf data, int frameEnd, int flags, int streamId) throws Http2Exception {
        int end = content(data, frameEnd, flags, (flags & Frame.PRIORITY) == 0 ? 0 : 5);
        boolean endsStream = (flags & Frame.END_STREAM) != 0;
        if ((flags & Frame.END_HEADERS) == 0) {
            block = data.alloc().buffer().writeBytes(data, end - data.readerIndex());
            blockEndsStream = endsStream;
            continuations = 0;
            return;
        }
        int limit = data.writerIndex();
        data.writerIndex(end);
        ResponseHeaders.Head head = headers.read(streamId, data);
        data.writerIndex(limit);
        head(head, endsStream, streamId);
    }

    private void continuation(ByteBuf data, int end, int flags, int streamId) throws Http2Exception {
        expect(++continuations <= CONTINUATIONS_MAX, "too many CONTINUATION frames");
        ByteBuf whole = Objects.requireNonNull(block).writeBytes(data, end - data.readerIndex());
        if ((flags & Frame.END_HEADERS) != 0) {
            block = null;
            try {
                head(headers.read(streamId, whole), blockEndsStream, streamId);
            } finally {
                whole.release();
            }
        }
    }

    private void head(ResponseHeaders.Head head, boolean endsStream, int streamId) {
        GrpcCode status = head.grpcStatus();
        if (status == null) {
            if (endsStream) {
                connection.streamEnded(streamId, GrpcCode.UNKNOWN, "no grpc-status");
            }
        } else if (endsStream) {
            connection.streamEnded(streamId, status, head.text());
        } else if (status != GrpcCode.OK) { // a proxy's error: the body that follows is not gRPC
            Exchange exchange = connection.stream(streamId);
            if (exchange != null) {
                connection.cancel(exchange);
                exchange.ended(status, head.text());
            }
        }
    }

    private void data(ByteBuf data, int length, int flags, int streamId) throws Http2Exception {
        boolean endsStream = (flags & Frame.END_STREAM) != 0;
        Exchange exchange = connection.stream(streamId);
        connection.received(endsStream ? null : exchange, length);
        if (exchange == null) {
            return;
        }
        int end = content(data, data.readerIndex() + length, flags, 0);
        if (!exchange.readsMessages()) {
            data.readerIndex(end);
        } else if (exchange.partial == null) {
            messages(exchange, data, end);
        } else {
            continueMessage(exchange, exchange.partial.writeBytes(data, end - data.readerIndex()));
        }
        if (endsStream) {
            connection.streamEnded(streamId, GrpcCode.UNKNOWN, "no grpc-status");
        }
    }

    /** Delivers each complete message before {@code end} and buffers the rest. */
    private void messages(Exchange exchange, ByteBuf data, int end) throws Http2Exception {
        while (end - data.readerIndex() >= GRPC_PREFIX_BYTES) {
            if (refusesNext(exchange, data)) {
                return;
            }
            int start = data.readerIndex();
            int length = messageLength(data);
            if (end - start < GRPC_PREFIX_BYTES + length) {
                break;
            }
            data.readerIndex(start + GRPC_PREFIX_BYTES);
            exchange.message(data, length);
            data.readerIndex(start + GRPC_PREFIX_BYTES + length);
        }
        int left = end - data.readerIndex();
        if (left > 0) {
            exchange.partial = Unpooled.buffer(4 * left).writeBytes(data, left);
        }
    }

    private void continueMessage(Exchange exchange, ByteBuf partial) throws Http2Exception {
        boolean whole = partial.readableBytes() >= GRPC_PREFIX_BYTES
                && !refusesNext(exchange, partial)
                && partial.readableBytes() >= GRPC_PREFIX_BYTES + messageLength(partial);
        if (!whole) {
            return;
        }
        exchange.partial = null;
        try {
            messages(exchange, partial, partial.writerIndex());
        } finally {
            partial.release();
        }
    }

    /** Ends the call if the message that begins here is too large for it. */
    private boolean refusesNext(Exchange exchange, ByteBuf data) {
        int length = data.getInt(data.readerIndex() + 1);
        if (length <= exchange.responseBytesMax()) {
            return false;
        }
        connection.cancel(exchange);
        exchange.ended(GrpcCode.RESOURCE_EXHAUSTED, "a response of " + length + " bytes is too large");
        return true;
    }

    private static int messageLength(ByteBuf data) throws Http2Exception {
        int length = data.getInt(data.readerIndex() + 1);
        expect(
                data.getByte(data.readerIndex()) == 0 && length >= 0 && length <= MESSAGE_BYTES_MAX,
                "invalid gRPC message prefix");
        return length;
    }

    private static GrpcCode ofReset(int errorCode) {
        return switch (errorCode) {
            // A member that must end a call inside a message can send no status.
            case Frame.INTERNAL_ERROR -> GrpcCode.UNAVAILABLE;
            case Frame.CANCEL -> GrpcCode.CANCELLED;
            case Frame.ENHANCE_YOUR_CALM -> GrpcCode.RESOURCE_EXHAUSTED;
            default -> GrpcCode.INTERNAL;
        };
    }
}
