package dev.akkad.base.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The server's side of a websocket. Its listener gets the client's messages as lines: a line feed follows each. */
public final class WebSocket extends Duplex {
    /** How long a client may take to confirm a close. */
    private static final int CLOSE_SECONDS_MAX = 10;

    /** Input that nobody listens to may still hold a frame of this size, such as the one that confirms a close. */
    private static final int IGNORED_BYTES_MAX = 4 << 10;

    final ChannelHandler frames = new Frames();

    /** Stands before the decoder. */
    final ChannelHandler arrivals = new Arrivals();

    /** The input that the decoder has not passed on. */
    private int undecodedBytes;

    /** The size of the decoder's buffer, which shrinks only when it is empty. */
    private int bufferBytes;

    /** The size of the last read's buffer. */
    private int readBytes;

    /** The frames that have come in the same read as the request. Null once the socket is open. */
    private @Nullable List<WebSocketFrame> early = new ArrayList<>();

    private boolean isInsideMessage;
    private boolean isCloseSent;

    WebSocket(RequestHead head, Meter meter) {
        super(head);
        countIn(meter);
    }

    void open(Consumer<WebSocket> then) {
        List<WebSocketFrame> waiting = early == null ? List.of() : early;
        early = null;
        then.accept(this);
        waiting.forEach(this::onFrame);
        onPauseChanged();
    }

    /** Sends a fragment of a text message. The caller must not change the array afterwards. */
    public void write(byte[] text, boolean isLast) {
        if (isCloseSent || isClosed()) {
            return;
        }
        WebSocketFrame frame = isInsideMessage
                ? new ContinuationWebSocketFrame(isLast, 0, Unpooled.wrappedBuffer(text))
                : new TextWebSocketFrame(isLast, 0, Unpooled.wrappedBuffer(text));
        isInsideMessage = !isLast;
        var unused = channel().writeAndFlush(frame, countedPromise(text.length));
    }

    /** Ends the message that has begun, and closes normally. */
    public void end() {
        if (isInsideMessage) {
            write(new byte[0], true);
        }
        close(WebSocketCloseStatus.NORMAL_CLOSURE);
    }

    public void abort() {
        close(WebSocketCloseStatus.INTERNAL_SERVER_ERROR);
    }

    private void close(WebSocketCloseStatus status) {
        if (!isCloseSent && !isClosed()) {
            sendClose(new CloseWebSocketFrame(status, "")).addListener(sent -> awaitConfirmation());
        }
    }

    private ChannelFuture sendClose(CloseWebSocketFrame frame) {
        isCloseSent = true;
        discardInput();
        channel().eventLoop().execute(this::countInput);
        return channel().writeAndFlush(frame, countedPromise(0));
    }

    private void awaitConfirmation() {
        Runnable giveUp = () -> Connections.close(channel());
        Future<?> timer = channel().eventLoop().schedule(giveUp, CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        onClosed(() -> timer.cancel(false));
    }

    @Override
    void onPauseChanged() {
        channel().config().setAutoRead(!isPaused());
    }

    private void onFrame(WebSocketFrame frame) {
        try {
            if (frame instanceof CloseWebSocketFrame close) {
                onCloseFrame(close);
            } else if (frame instanceof PingWebSocketFrame) {
                pong(frame);
            } else if (!(frame instanceof PongWebSocketFrame)) {
                receive(frame.content());
                if (frame.isFinalFragment()) {
                    receive(new byte[] {'\n'});
                }
            }
        } finally {
            frame.release();
        }
    }

    private void onCloseFrame(CloseWebSocketFrame frame) {
        if (isCloseSent) {
            var unused = channel().close();
        } else {
            sendClose(frame.retainedDuplicate()).addListener(ChannelFutureListener.CLOSE);
        }
    }

    /** A client that does not read gets none, because its pongs would pile up. */
    private void pong(WebSocketFrame ping) {
        if (!isCloseSent && channel().isWritable()) {
            var unused = channel()
                    .writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
        }
    }

    /** Netty passes a frame on only when it is whole, and keeps it in direct memory until then. */
    private void countInput() {
        // The decoder keeps the buffer of a read for a single byte, and doubles its own as a frame grows.
        int atLeast = Math.max(readBytes, 2 * Integer.highestOneBit(undecodedBytes));
        bufferBytes = undecodedBytes == 0 ? 0 : Math.max(bufferBytes, atLeast);
        if (listener().isPresent()) {
            listener().get().onUnfinishedFrame(bufferBytes);
        } else if (undecodedBytes > IGNORED_BYTES_MAX
                && channel().pipeline().get(WebSocketFrameDecoder.class) != null) {
            channel().pipeline().remove(WebSocketFrameDecoder.class);
            if (!isCloseSent) {
                var unused = channel().close(); // Its call must not go on, because no close could be read any more.
            }
        }
    }

    /** With its head, which a client must mask and keep as short as possible (RFC 6455, 5.2). */
    private static int lengthOf(WebSocketFrame frame) {
        int payload = frame.content().readableBytes();
        return payload + (payload < 126 ? 6 : payload <= 0xffff ? 8 : 14);
    }

    private final class Arrivals extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf input) {
                undecodedBytes += input.readableBytes();
                readBytes = input.capacity();
            }
            context.fireChannelRead(message);
            countInput();
        }
    }

    private final class Frames extends ChannelDuplexHandler {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (!(message instanceof WebSocketFrame frame)) {
                ReferenceCountUtil.release(message);
                return;
            }
            undecodedBytes = Math.max(0, undecodedBytes - lengthOf(frame));
            if (early != null) {
                early.add(frame);
            } else {
                onFrame(frame);
            }
        }

        /** The server stops, or the client has sent too much. */
        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            if (!isCloseSent && context.channel().isActive()) {
                var unused = sendClose(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE, ""));
            }
            var unused = context.close(promise);
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            var unused = offerRoom();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (early != null) {
                early.forEach(WebSocketFrame::release);
                early.clear();
            }
            closed();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            Connections.fail(context, cause);
        }
    }
}
