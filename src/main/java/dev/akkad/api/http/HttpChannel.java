package dev.akkad.api.http;

import dev.akkad.api.call.ClientConnection;
import dev.akkad.api.call.Remote;
import io.netty.handler.codec.http2.Http2Error;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A gateway call as a plain HTTP request. Both directions are open at once: answers go out while the body of the
 * request still comes in.
 */
final class HttpChannel implements GatewayChannel {
    private static final int OK = 200;
    /** How much a client may still send after its call has ended before the connection is closed. */
    private static final long LATE_BYTES_MAX = 64L * 1024 * 1024;

    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final Writes writes = new Writes();
    private @Nullable Listener listener;
    private @Nullable Runnable onRoom;
    private boolean isOver;
    private long lateBytes;

    HttpChannel(HttpServerRequest request) {
        this.request = request;
        this.response = request.response();
    }

    @Override
    public @Nullable String header(String name) {
        return request.getHeader(name);
    }

    @Override
    public Remote remote() {
        return Remote.of(request);
    }

    @Override
    public @Nullable ClientConnection connection() {
        return ClientConnection.of(request);
    }

    @Override
    public int headBytes() {
        return GatewayChannel.lengthOf(request.headers());
    }

    @Override
    public OptionalLong writesTaken() {
        return writes.taken();
    }

    @Override
    public void listen(Listener listener) {
        this.listener = listener;
        request.handler(data -> {
            if (isOver) {
                onLate(data.length());
            } else {
                listener.onText(data.getBytes());
            }
        });
        request.endHandler(end -> {
            if (!isOver) {
                listener.onTextEnd();
            }
        });
        request.exceptionHandler(broken -> listener.onGone());
        response.exceptionHandler(broken -> listener.onGone());
        response.closeHandler(closed -> listener.onGone());
        response.drainHandler(room -> hasRoom());
    }

    private void onLate(int bytes) {
        lateBytes += bytes;
        if (lateBytes > LATE_BYTES_MAX) {
            var unused = request.connection().close();
        }
    }

    @Override
    public void pause() {
        if (!isOver && !request.isEnded()) {
            request.pause();
        }
    }

    @Override
    public void resume() {
        if (!request.isEnded()) {
            request.resume();
        }
    }

    @Override
    public boolean isWritable() {
        return !response.writeQueueFull();
    }

    @Override
    public void onRoom(Runnable task) {
        onRoom = task;
    }

    private void hasRoom() {
        Runnable task = onRoom;
        onRoom = null;
        if (task != null && !isOver) {
            task.run();
        }
    }

    @Override
    public void answer(int status, byte[] json) {
        if (isGone()) {
            return;
        }
        response.setStatusCode(status).putHeader("Content-Type", "application/json");
        if (status == OK) {
            asGrpc();
        }
        over();
        writes.add(response.end(Buffer.buffer(json))).onComplete(taken -> notifyClosed());
    }

    @Override
    public void write(byte[] piece) {
        if (!isGone()) {
            begin();
            var unused = writes.add(response.write(Buffer.buffer(piece)));
        }
    }

    @Override
    public void line(byte[] piece) {
        if (!isGone()) {
            begin();
            var unused = writes.add(response.write(
                    Buffer.buffer(piece.length + 1).appendBytes(piece).appendByte((byte) '\n')));
        }
    }

    private void begin() {
        if (!response.headWritten()) {
            response.setChunked(true).putHeader("Content-Type", "application/json");
            asGrpc();
        }
    }

    private void asGrpc() {
        response.putHeader("Grpc-Metadata-Content-Type", "application/grpc");
    }

    @Override
    public void end() {
        if (!isGone()) {
            begin();
            over();
            writes.add(response.end()).onComplete(taken -> notifyClosed());
        }
    }

    @Override
    public void abort() {
        if (!isGone()) {
            over();
            var unused = response.reset(Http2Error.CANCEL.code());
            notifyClosed();
        }
    }

    private void notifyClosed() {
        Listener target = listener;
        if (target != null) {
            target.onGone();
        }
    }

    private boolean isGone() {
        return isOver || response.closed() || response.ended();
    }

    /** What the client still sends is read and thrown away, so that the connection can serve its next request. */
    private void over() {
        isOver = true;
        resume();
    }
}
