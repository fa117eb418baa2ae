package dev.akkad.tools.client;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes the request headers of one connection. A method's first block adds its fields to the HPACK table. The next
 * consists only of table indexes, and is cached until another block changes the table.
 */
final class RequestHeaders {
    private final String scheme;
    private final String authority;
    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    private final Map<String, byte[]> cached = new HashMap<>();

    /** @param scheme {@code http} or {@code https} */
    RequestHeaders(String scheme, String authority) {
        this.scheme = scheme;
        this.authority = authority;
    }

    /** @param metadata alternating names and values */
    byte[] block(String path, List<String> metadata, ByteBuf scratch) {
        byte[] known = metadata.isEmpty() ? cached.get(path) : null;
        if (known != null) {
            return known;
        }
        Http2Headers headers = new DefaultHttp2Headers(false)
                .method("POST")
                .scheme(scheme)
                .path(path)
                .authority(authority)
                .set("content-type", "application/grpc")
                .set("te", "trailers")
                .set("user-agent", "akkad");
        for (int i = 0; i + 1 < metadata.size(); i += 2) {
            headers.add(metadata.get(i), metadata.get(i + 1));
        }
        byte[] block;
        try {
            scratch.clear();
            encoder.encodeHeaders(1, headers, scratch);
            block = new byte[scratch.readableBytes()];
            scratch.readBytes(block);
        } catch (Http2Exception e) {
            throw new IllegalStateException("headers of " + path, e);
        }
        if (metadata.isEmpty() && isOnlyIndexes(block)) {
            cached.put(path, block);
        } else {
            cached.clear();
        }
        return block;
    }

    void tableSize(long bytes) {
        try {
            encoder.configuration().maxHeaderTableSize(bytes);
        } catch (Http2Exception e) {
            throw new IllegalStateException("header table of " + bytes + " bytes", e);
        }
        cached.clear();
    }

    /** Whether every byte is an indexed field (RFC 7541, section 6.1); such a block does not change the table. */
    static boolean isOnlyIndexes(byte[] block) {
        for (byte b : block) {
            if (b >= 0 || b == -1) {
                return false;
            }
        }
        return true;
    }
}
