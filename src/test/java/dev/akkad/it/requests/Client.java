package dev.akkad.it.requests;

import com.google.protobuf.ByteString;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** One request on a connection of its own. It counts the response, keeps its beginning, and may stop reading. */
final class Client implements AutoCloseable {
    private static final int KEPT_CHARS = 600;
    private static final String END_OF_HEAD = "\r\n\r\n";

    /** Both ways to close a websocket that a member uses. */
    private static final Pattern CLOSE_FRAME = Pattern.compile("(?s).*\u0088\u0002\u0003[\u00e8\u00f3]");

    private static final EventLoopGroup LOOP =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("clients", true), NioIoHandler.newFactory());

    enum Transport {
        GRPC,
        HTTP_1,
        HTTP_2,
        WEBSOCKET
    }

    enum Manner {
        READS,
        /** It stops reading after the first bytes, until it is resumed. */
        STALLS,
        /** It keeps the last byte of its request back, until it is resumed. */
        PAUSES
    }

    /** @param body for gRPC, a message without its frame */
    record Request(Transport transport, String verb, String path, ByteString body) {}

    private final Request request;
    private final StringBuffer beginning = new StringBuffer();
    private final AtomicLong receivedBytes = new AtomicLong();
    private final Channel connection;
    private final Channel stream;
    private volatile Manner manner;
    private volatile boolean isOver;
    private volatile ChannelFuture sent;

    Client(int port, Request request, Manner manner) {
        this.request = request;
        this.manner = manner;
        boolean isHttp2 = request.transport() == Transport.GRPC || request.transport() == Transport.HTTP_2;
        this.connection = new Bootstrap()
                .group(LOOP)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.SO_LINGER, 0)
                .option(ChannelOption.SO_RCVBUF, 64 << 10)
                .handler(
                        isHttp2
                                ? Http2FrameCodecBuilder.forClient()
                                        .gracefulShutdownTimeoutMillis(0)
                                        .build()
                                : new Reader())
                .connect(InetAddress.getLoopbackAddress(), port)
                .syncUninterruptibly()
                .channel();
        var unused = connection.closeFuture().addListener(closed -> isOver = true);
        this.stream = isHttp2 ? openStream() : connection;
        this.sent = stream.writeAndFlush(isHttp2 ? new DefaultHttp2HeadersFrame(headers()) : ascii(head()));
        if (request.transport() != Transport.WEBSOCKET) {
            send(true);
        }
    }

    private Channel openStream() {
        connection.pipeline().addLast(new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()), new Quiet());
        Future<Http2StreamChannel> opened = new Http2StreamChannelBootstrap(connection)
                .handler(new Reader())
                .open()
                .awaitUninterruptibly();

        return opened.isSuccess() ? opened.getNow() : connection;
    }

    private Http2Headers headers() {
        return new DefaultHttp2Headers()
                .method(request.verb())
                .scheme("http")
                .authority("localhost")
                .path(request.path())
                .set("content-type", request.transport() == Transport.GRPC ? "application/grpc" : "application/json");
    }

    private String head() {
        return request.transport() == Transport.WEBSOCKET
                ? "GET %s HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                                .formatted(request.path())
                        + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13" + END_OF_HEAD
                : "%s %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n".formatted(request.verb(), request.path())
                        + "Content-Type: application/json\r\nContent-Length: "
                        + request.body().size() + END_OF_HEAD;
    }

    private static ByteBuf ascii(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
    }

    /** Sends the body, or what it has kept back of it. */
    @SuppressWarnings("ReferenceEquality")
    private void send(boolean isFirst) {
        ByteBuf body = Unpooled.wrappedBuffer(request.body().asReadOnlyByteBuffer());
        ByteBuf all = switch (request.transport()) {
            case GRPC -> Unpooled.wrappedBuffer(Unpooled.buffer().writeByte(0).writeInt(body.readableBytes()), body);
            case WEBSOCKET -> frames(body);
            case HTTP_1, HTTP_2 -> body;
        };
        boolean isLast = manner != Manner.PAUSES;
        ByteBuf part = !isFirst
                ? all.skipBytes(all.readableBytes() - 1)
                : isLast ? all : all.slice(0, all.readableBytes() - 1);
        sent = stream.writeAndFlush(stream == connection ? part : new DefaultHttp2DataFrame(part, isLast));
    }

    /** A mask of zeros leaves the text as it is. */
    private static ByteBuf frames(ByteBuf text) {
        CompositeByteBuf frames = Unpooled.compositeBuffer(Integer.MAX_VALUE);
        do {
            int length = Math.min(text.readableBytes(), 2_000_000);
            ByteBuf head = Unpooled.buffer()
                    .writeByte((text.readerIndex() == 0 ? 1 : 0) | (length == text.readableBytes() ? 0x80 : 0));
            if (length < 126) {
                head.writeByte(0x80 | length);
            } else if (length <= 0xffff) {
                head.writeByte(0xfe).writeShort(length);
            } else {
                head.writeByte(0xff).writeLong(length);
            }
            frames.addComponents(true, head.writeInt(0), text.readRetainedSlice(length));
        } while (text.isReadable());
        return frames;
    }

    /** From now on it sends and reads everything. */
    void resume() {
        Manner before = manner;
        manner = Manner.READS;
        if (before == Manner.PAUSES) {
            send(false);
        }
        stream.config().setAutoRead(true);
    }

    boolean hasSent() {
        return isOver || (sent.isDone() && (request.transport() != Transport.WEBSOCKET || !beginning.isEmpty()));
    }

    boolean isOver() {
        return isOver;
    }

    long receivedBytes() {
        return receivedBytes.get();
    }

    /** With the status and the headers. */
    String beginning() {
        return beginning.toString();
    }

    @Override
    public void close() {
        var unused = connection.pipeline().firstContext() == null
                ? connection.close()
                : connection.pipeline().firstContext().close();
    }

    /** A connection that the member breaks off just ends. */
    private static class Quiet extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var unused = context.close();
        }
    }

    private final class Reader extends Quiet {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof Http2HeadersFrame frame) {
                beginning.append(
                        QueryStringDecoder.decodeComponent(frame.headers().toString()));
            } else if (message instanceof Http2DataFrame frame) {
                onData(frame.content());
            } else if (message instanceof ByteBuf data
                    && request.transport() == Transport.WEBSOCKET
                    && beginning.isEmpty()) {
                send(true);
                String text = data.toString(StandardCharsets.ISO_8859_1);
                beginning.append(text, 0, text.indexOf('\r'));
                // A refusal may follow the handshake in the same read.
                onData(data.skipBytes(text.indexOf(END_OF_HEAD) + END_OF_HEAD.length()));
            } else if (message instanceof ByteBuf data) {
                onData(data);
            }
            ReferenceCountUtil.release(message);
            if (manner == Manner.STALLS && receivedBytes.get() > 0) {
                context.channel().config().setAutoRead(false);
            }
        }

        private void onData(ByteBuf data) {
            int length = data.readableBytes();
            int kept = Math.max(0, Math.min(length, KEPT_CHARS - beginning.length()));
            beginning.append(data.toString(data.readerIndex(), kept, StandardCharsets.ISO_8859_1));
            String end = data.toString(
                    data.writerIndex() - Math.min(length, 4), Math.min(length, 4), StandardCharsets.ISO_8859_1);
            receivedBytes.addAndGet(length);
            if (request.transport() == Transport.WEBSOCKET
                    && CLOSE_FRAME.matcher(end).matches()) {
                isOver = true;
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            isOver = true;
        }
    }
}
