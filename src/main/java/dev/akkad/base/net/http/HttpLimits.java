package dev.akkad.base.net.http;

import io.netty.handler.codec.http2.Http2CodecUtil;

/**
 * What a client may send on one connection.
 *
 * @param lineBytes of a request line. HTTP/2 sends that among the headers, which may then be as long
 * @param headerBytes of all headers of a request
 * @param streams that may be open at once over HTTP/2
 * @param resets of unanswered streams by the client, or of any by the server, within {@link #RESET_WINDOW_SECONDS}
 */
public record HttpLimits(
        int lineBytes, int headerBytes, long streams, int streamWindowBytes, int connectionWindowBytes, int resets) {
    public static final int RESET_WINDOW_SECONDS = 30;

    /** For a browser or a script. The line is long because an address may name a key. */
    public static final HttpLimits OF_PAGES = new HttpLimits(
            64 << 10, 8 << 10, 100, Http2CodecUtil.DEFAULT_WINDOW_SIZE, Http2CodecUtil.DEFAULT_WINDOW_SIZE, 200);

    public HttpLimits withLineBytes(int changed) {
        return new HttpLimits(changed, headerBytes, streams, streamWindowBytes, connectionWindowBytes, resets);
    }
}
