package dev.akkad.tools.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.machine.wire.GrpcCode;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.collection.LongObjectHashMap;
import java.net.URLDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the response headers of one connection. Nearly all blocks are a few HPACK table indexes, so results are
 * cached by those bytes; any block that may have changed the table clears the cache.
 */
final class ResponseHeaders {
    private static final long LIST_BYTES_MAX = 65_536;
    private static final int KNOWN_MAX = 256;

    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(false, LIST_BYTES_MAX);
    private final LongObjectHashMap<Head> known = new LongObjectHashMap<>();

    /** @param grpcStatus null if absent @param text {@code grpc-message}, decoded */
    record Head(@Nullable GrpcCode grpcStatus, String text) {}

    /** Consumes the readable bytes. */
    Head read(int streamId, ByteBuf block) throws Http2Exception {
        long indexes = indexes(block);
        Head head = indexes == 0 ? null : known.get(indexes);
        if (head != null) {
            block.skipBytes(block.readableBytes());
            return head;
        }
        head = head(decoder.decodeHeaders(streamId, block));
        if (indexes == 0 || known.size() >= KNOWN_MAX) {
            known.clear();
        } else {
            known.put(indexes, head);
        }
        return head;
    }

    /** The block as a cache key if it consists of at most eight table indexes; otherwise 0. */
    private static long indexes(ByteBuf block) {
        int length = block.readableBytes();
        if (length > Long.BYTES) {
            return 0;
        }
        long indexes = 0;
        for (int i = 0; i < length; i++) {
            int b = block.getByte(block.readerIndex() + i);
            if (b >= 0 || b == -1) {
                return 0;
            }
            indexes = indexes << Byte.SIZE | b & 0xff;
        }
        return indexes;
    }

    private static Head head(Http2Headers headers) {
        CharSequence http = headers.status();
        CharSequence grpc = headers.get("grpc-status");
        CharSequence message = headers.get("grpc-message");
        if (grpc != null) {
            String text = message == null ? "" : message.toString();
            try {
                return new Head(GrpcCode.of(Integer.parseInt(grpc.toString())), percentDecoded(text));
            } catch (NumberFormatException e) {
                return new Head(GrpcCode.INTERNAL, "malformed grpc-status: " + grpc);
            }
        }
        if (http != null && !http.toString().equals("200") && !http.toString().startsWith("1")) {
            return new Head(ofHttp(http.toString()), "HTTP status " + http);
        }
        return new Head(null, "");
    }

    /** The code for a response that is not gRPC, such as a proxy's error page. */
    private static GrpcCode ofHttp(String status) {
        return switch (status) {
            case "400" -> GrpcCode.INTERNAL;
            case "401" -> GrpcCode.UNAUTHENTICATED;
            case "403" -> GrpcCode.PERMISSION_DENIED;
            case "404" -> GrpcCode.UNIMPLEMENTED;
            case "429", "502", "503", "504" -> GrpcCode.UNAVAILABLE;
            default -> GrpcCode.UNKNOWN;
        };
    }

    private static String percentDecoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
