package dev.akkad.member.peer.port;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.util.function.BiConsumer;

/** Copies one direction of a relayed connection, no faster than the other side reads. */
public final class Relay extends ChannelInboundHandlerAdapter {
    private final BiConsumer<Channel, Throwable> failed;
    private final Channel other;

    /** @param failed closes the channel */
    public Relay(BiConsumer<Channel, Throwable> failed, Channel other) {
        this.failed = failed;
        this.other = other;
    }

    /** Relays between a peer and Artery. */
    static void start(PortContext port, Channel peer, InetSocketAddress target) {
        peer.config().setAutoRead(false);
        ChannelFuture attempt = Sockets.client(port.loop(), target)
                .handler(new Relay(port::fail, peer))
                .connect(target);
        Channel artery = attempt.channel();
        if (!artery.isRegistered()) {
            var unused = peer.close();
            return;
        }
        peer.pipeline().addLast(new Relay(port::fail, artery));
        port.await(attempt, () -> {
            if (attempt.isSuccess() && peer.isActive()) {
                artery.flush();
                peer.config().setAutoRead(true);
            } else {
                var unused = peer.close();
                unused = artery.close();
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        var unused = other.write(bytes, other.voidPromise());
        if (!other.isWritable()) {
            context.channel().config().setAutoRead(false);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (other.isActive()) { // a flush before the connection stands would fail what was written
            other.flush();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            other.config().setAutoRead(true);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (other.isActive()) {
            other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        failed.accept(context.channel(), failure);
    }
}
