package dev.akkad.api.http;

import dev.akkad.base.net.http.WebSocket;
import org.jspecify.annotations.Nullable;

/**
 * A gateway call as a websocket, as etcd has it: each message of the client is text of the request's body, each line
 * of the response a text message; the socket closes when the call is over.
 */
record WebSocketChannel(WebSocket duplex) implements GatewayChannel {
    /** A browser cannot set headers, but it can ask for a protocol: {@code Bearer, <token>}. */
    static final String TOKEN_PROTOCOL = "Bearer";

    @Override
    public @Nullable String header(String name) {
        String value = duplex.head().header(name);
        return value == null && name.equals("authorization") ? tokenProtocol() : value;
    }

    private @Nullable String tokenProtocol() {
        String protocols = duplex.head().header("Sec-WebSocket-Protocol");
        int comma = protocols == null ? -1 : protocols.indexOf(',');
        if (protocols == null
                || comma < 0
                || !protocols.substring(0, comma).strip().equals(TOKEN_PROTOCOL)) {
            return null;
        }
        return TOKEN_PROTOCOL + " " + protocols.substring(comma + 1).strip();
    }

    @Override
    public void answer(int status, byte[] json) {
        line(json);
        end();
    }

    @Override
    public void write(byte[] piece) {
        duplex.write(piece, false);
    }

    @Override
    public void line(byte[] piece) {
        duplex.write(piece, true);
    }

    @Override
    public void end() {
        duplex.end();
    }

    @Override
    public void abort() {
        duplex.abort();
    }
}
