package dev.akkad.tools.training.akkadctl;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Answers every call with the same range response, for {@link Training}. */
@SuppressWarnings("FutureReturnValueIgnored") // A command that gets no answer only trains less.
public final class TrainingServer implements AutoCloseable {
    private static final byte[] RESPONSE = RangeResponse.newBuilder()
            .setHeader(ResponseHeader.newBuilder()
                    .setClusterId(1)
                    .setMemberId(2)
                    .setRevision(3)
                    .setRaftTerm(4))
            .addKvs(KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("a"))
                    .setValue(ByteString.copyFromUtf8("1"))
                    .setCreateRevision(3)
                    .setModRevision(3)
                    .setVersion(1))
            .setCount(1)
            .build()
            .toByteArray();

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Channel listener;

    /** @param tls null for plain text */
    public TrainingServer(@Nullable SSLContext tls) {
        listener = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        serve(channel, tls);
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
    }

    public int port() {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    private static void serve(Channel channel, @Nullable SSLContext tls) {
        if (tls != null) {
            SSLEngine engine = tls.createSSLEngine();
            engine.setUseClientMode(false);
            channel.pipeline().addLast(new SslHandler(engine));
        }
        channel.pipeline()
                .addLast(new Http2ConnectionHandlerBuilder()
                        .frameListener(new Responder())
                        .build());
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private static final class Responder extends Http2FrameAdapter {
        @Override
        public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast) {
            if (isLast) {
                Http2ConnectionEncoder out = ((Http2ConnectionHandler) context.handler()).encoder();
                Http2Headers head = new DefaultHttp2Headers().status("200");
                Http2Headers trailers = new DefaultHttp2Headers().set("grpc-status", "0");
                ByteBuf message = context.alloc().buffer();
                message.writeByte(0).writeInt(RESPONSE.length).writeBytes(RESPONSE);
                out.writeHeaders(context, stream, head, 0, false, context.newPromise());
                out.writeData(context, stream, message, 0, false, context.newPromise());
                out.writeHeaders(context, stream, trailers, 0, true, context.newPromise());
            }
            return data.readableBytes() + padding;
        }
    }
}
