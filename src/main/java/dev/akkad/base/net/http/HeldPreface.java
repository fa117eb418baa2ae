package dev.akkad.base.net.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds back all that an HTTP/2 codec writes, above all its first SETTINGS. gRPC clients take that frame for readiness,
 * and meanwhile send their calls to other servers. A request ends the hold, because its client has chosen already.
 *
 * <p>Add it to the pipeline just before the codec is installed, and then call {@link #listenTo}.
 */
public final class HeldPreface extends ChannelDuplexHandler {
    /** With this setting a client asks for the preface all the same. Other servers ignore it (RFC 9113, 6.5.2). */
    public static final char SETTING_INSIST = 0xF0AD;

    /** Each ping and SETTINGS frame adds an acknowledgement. A client that sends so many is not waiting. */
    private static final int WRITES_MAX = 64;

    private final HeadObserver observer;
    private final Consumer<HeldPreface> onEnd;
    private @Nullable ChannelHandlerContext context;
    /** Null unless it holds. */
    private @Nullable PendingWriteQueue writes;

    /** @param onEnd called when it is released or its connection is closed */
    public HeldPreface(HeadObserver observer, Consumer<HeldPreface> onEnd) {
        this.observer = observer;
        this.onEnd = onEnd;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        writes = new PendingWriteQueue(added);
    }

    public void listenTo(Http2Codec codec) {
        codec.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamAdded(Http2Stream stream) {
                release();
            }
        });
        codec.decoder()
                .frameListener(new Http2FrameListenerDecorator(codec.decoder().frameListener()) {
                    @Override
                    public void onSettingsRead(ChannelHandlerContext read, Http2Settings settings)
                            throws Http2Exception {
                        super.onSettingsRead(read, settings);
                        if (settings.containsKey(SETTING_INSIST)) {
                            release();
                        } else if (writes != null) {
                            observer.onHeld();
                        }
                    }
                });
    }

    /** Sends what was held, if that is still to do. */
    public void release() {
        PendingWriteQueue held = writes;
        if (held != null) {
            writes = null;
            observer.onHeadIncomplete(); // the client now owes its acknowledgement
            ChannelHandlerContext own = Objects.requireNonNull(context);
            var unused = held.removeAndWriteAll();
            own.flush();
            own.pipeline().remove(this);
        }
    }

    /** Closes the connection without the preface, so that its client turns to another server. */
    public void close() {
        var unused = Objects.requireNonNull(context).close();
    }

    @Override
    public void write(ChannelHandlerContext writing, Object message, ChannelPromise promise) {
        if (writes != null && writes.size() < WRITES_MAX) {
            writes.add(message, promise.unvoid());
        } else {
            release();
            var unused = writing.write(message, promise);
        }
    }

    /** A graceful close would begin with the preface, and attract calls at the last moment. */
    @Override
    public void userEventTriggered(ChannelHandlerContext triggered, Object event) {
        if (event instanceof Shutdown) {
            close();
        } else {
            triggered.fireUserEventTriggered(event);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext removed) {
        PendingWriteQueue held = writes;
        writes = null;
        if (held != null) {
            held.removeAndFailAll(new ClosedChannelException());
        }
        onEnd.accept(this);
    }
}
