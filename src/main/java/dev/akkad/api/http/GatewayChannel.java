package dev.akkad.api.http;

import dev.akkad.api.call.ClientConnection;
import dev.akkad.api.call.Remote;
import io.vertx.core.MultiMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Carries the text of a gateway call: an HTTP request and its response, or a websocket. */
public interface GatewayChannel {
    /** Receives the client's input, on the loop. */
    interface Listener {
        /** The next bytes of the request; the listener takes ownership of the array. */
        void onText(byte[] text);

        /** The client will send nothing more. */
        void onTextEnd();

        /** The client has disconnected or read the whole response. May be called more than once. */
        void onGone();
    }

    /** The first value of a header of the request. */
    @Nullable
    String header(String name);

    default Remote remote() {
        return Remote.UNKNOWN;
    }

    /** Null if its port does not count connections. */
    default @Nullable ClientConnection connection() {
        return null;
    }

    /** The length of the request's headers. */
    default int headBytes() {
        return 0;
    }

    static int lengthOf(MultiMap headers) {
        int length = 0;
        for (Map.Entry<String, String> header : headers) {
            length += header.getKey().length() + header.getValue().length();
        }
        return length;
    }

    /** While the client has not taken all that was written, the number of writes that it has; otherwise empty. */
    default OptionalLong writesTaken() {
        return OptionalLong.empty();
    }

    /** Sets the listener and starts reading. */
    void listen(Listener listener);

    void pause();

    void resume();

    boolean isWritable();

    /** Runs {@code task} once when there is room again. */
    void onRoom(Runnable task);

    /** Sends a complete response and ends the call. */
    void answer(int status, byte[] json);

    /** A piece of a line; the first one begins a response with status 200. */
    void write(byte[] piece);

    /** The last piece of a line. */
    void line(byte[] piece);

    /** The end of a response with status 200, which begins here if nothing was written. */
    void end();

    /** Breaks the response off inside a line. */
    void abort();
}
