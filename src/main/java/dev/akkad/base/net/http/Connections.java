package dev.akkad.base.net.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ways in which a server ends a connection early. */
public final class Connections {
    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    private Connections() {}

    /** Lets the handlers say goodbye, such as with GOAWAY. */
    public static void close(Channel channel) {
        var unused = channel.close();
    }

    /** Bypasses the handlers, which would wait until the client has read what is queued. */
    public static void closeAtOnce(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        var unused = first == null ? channel.close() : first.close();
    }

    /** Only a fault of the server is a warning, because any client can cause the others. */
    public static void fail(ChannelHandlerContext context, Throwable failure) {
        boolean isWrapped = failure instanceof DecoderException && failure.getCause() != null;
        Throwable cause = isWrapped ? failure.getCause() : failure;
        if (cause instanceof IOException || cause instanceof DecoderException || cause instanceof Http2Exception) {
            LOG.debug("the connection from {} failed: {}", context.channel().remoteAddress(), cause.toString());
        } else {
            LOG.warn("cannot serve the connection from {}", context.channel().remoteAddress(), cause);
        }
        var unused = context.close();
    }
}
