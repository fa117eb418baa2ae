package dev.akkad.api.http;

import dev.akkad.base.net.http.Duplex;
import org.jspecify.annotations.Nullable;

/** Carries the text of a gateway call: an HTTP request and its response, or a websocket. */
interface GatewayChannel {
    /** The request's text, and the backpressure of both directions. */
    Duplex duplex();

    /** The first value of a header of the request. */
    default @Nullable String header(String name) {
        return duplex().head().header(name);
    }

    /** Sends a complete response and ends the call. */
    void answer(int status, byte[] json);

    /** Whether a line that comes in pieces needs {@link #beginLine}. */
    default boolean needsLineLength() {
        return false;
    }

    /** @param bytes the length of all its pieces */
    default void beginLine(long bytes) {}

    /** A piece of a line; the first one begins a response with status 200. */
    void write(byte[] piece);

    /** The last piece of a line. */
    void line(byte[] piece);

    /** The end of a response with status 200, which begins here if nothing was written. */
    void end();

    /** Breaks the response off inside a line. */
    void abort();
}
