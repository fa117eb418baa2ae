package dev.akkad.base.net.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request and its response, over HTTP/1 or HTTP/2. The response may begin while the body of the request is still
 * arriving. What is written after its end, or after the client has gone, is ignored.
 */
public abstract sealed class HttpExchange extends Duplex permits Http1Exchange, Http2Exchange {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);

    /** A long body is written in slices, so that {@link #writesTaken} shows the progress of a slow reader. */
    private static final int SLICE_BYTES = 64 << 10;

    final HttpHeaders responseHeaders = new DefaultHttpHeaders();
    private boolean hasBegun;
    private boolean hasEnded;

    HttpExchange(RequestHead head) {
        super(head);
    }

    /** Passes the request to its handler, whose failure costs only this exchange. */
    final void serve(Consumer<HttpExchange> handler) {
        try {
            handler.accept(this);
        } catch (RuntimeException e) {
            LOG.warn("cannot answer an HTTP request", e);
            if (hasBegun) {
                abort();
            } else {
                respond(HttpResponseStatus.INTERNAL_SERVER_ERROR.code(), "");
            }
        }
    }

    /** Passes on the whole body, or its beginning as soon as that is longer than {@code bytesMax}. */
    public final void readBody(int bytesMax, Consumer<byte[]> then) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        listen(new Listener() {
            @Override
            public void onData(byte[] data) {
                body.writeBytes(data);
                if (body.size() > bytesMax) {
                    onDataEnd();
                }
            }

            @Override
            public void onDataEnd() {
                discardInput();
                serve(exchange -> then.accept(body.toByteArray()));
            }
        });
    }

    /** Keeps the connection open for the response although the client closes its sending side, as {@code nc} does. */
    public void outlastHalfClose() {}

    /** @throws IllegalArgumentException if the value has a control character */
    public final HttpExchange setHeader(String name, String value) {
        responseHeaders.set(name, value);
        return this;
    }

    /** Whether the status and the headers have been written. */
    public final boolean hasBegun() {
        return hasBegun;
    }

    /** Whether the response has been written whole, or has been aborted. */
    public final boolean hasEnded() {
        return hasEnded;
    }

    public final void respond(int status, String body) {
        respond(status, body.getBytes(UTF_8));
    }

    /** Sends a complete response, or the last piece of one that has begun. The array must not change. */
    public final void respond(int status, byte[] body) {
        if (!hasBegun && status != HttpResponseStatus.NOT_MODIFIED.code()) {
            responseHeaders.setInt(HttpHeaderNames.CONTENT_LENGTH, body.length);
        }
        send(status, body, true);
    }

    /** Whether a response of unknown length is sent in chunks, whose bounds the client can see. */
    public boolean hasChunks() {
        return false;
    }

    /** Has the writes of the next {@code bytes} form one chunk. It has no effect inside a chunk, or without chunks. */
    public void beginChunk(long bytes) {}

    /** Sends a piece of a response of unknown length, in one chunk. The first begins it, with the status 200. */
    public final void write(byte[] piece) {
        send(HttpResponseStatus.OK.code(), piece, false);
    }

    /** Ends such a response. */
    public final void end() {
        send(HttpResponseStatus.OK.code(), new byte[0], true);
    }

    private void send(int status, byte[] body, boolean isLast) {
        if (hasEnded || isClosed() || !channel().isActive()) {
            return;
        }
        if (!hasBegun) {
            hasBegun = true;
            writeHead(HttpResponseStatus.valueOf(status));
        }
        ByteBuf rest = head().is("HEAD") ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body);
        // Every slice retains the whole array, so all of it counts until the last is sent.
        ChannelPromise promise = countedPromise(rest.readableBytes());
        if (rest.readableBytes() > SLICE_BYTES) {
            beginChunk(rest.readableBytes());
        }
        while (rest.readableBytes() > SLICE_BYTES) {
            writeData(rest.readRetainedSlice(SLICE_BYTES), false, countedPromise(0));
        }
        if (isLast) {
            hasEnded = true;
            discardInput();
            promise.addListener(done -> onResponseSent());
        }
        writeData(rest, isLast, promise);
        flush();
    }

    /** Breaks the response off, so that the client cannot take it for complete. */
    public final void abort() {
        if (!hasEnded && !isClosed()) {
            hasEnded = true;
            breakOff();
            closed();
        }
    }

    abstract void writeHead(HttpResponseStatus status);

    abstract void writeData(ByteBuf data, boolean isLast, ChannelPromise promise);

    abstract void flush();

    abstract void breakOff();

    /** The socket has taken the last write, or has failed. */
    void onResponseSent() {
        closed();
    }
}
