package dev.akkad.base.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the connections whose certificate is revoked after their handshake has begun. Thread-safe. */
final class OpenConnections {
    private static final Logger LOG = LoggerFactory.getLogger(OpenConnections.class);

    private final Map<Channel, SslHandler> open = new ConcurrentHashMap<>();
    private final Predicate<SSLSession> isRevoked;

    OpenConnections(Predicate<SSLSession> isRevoked) {
        this.isRevoked = isRevoked;
    }

    void add(Channel channel, SslHandler handler) {
        open.put(channel, handler);
        channel.closeFuture().addListener(closed -> open.remove(channel));
        check(channel, handler); // its engine may have been made before the list changed
    }

    void checkAll() {
        open.forEach(this::check);
    }

    /** On the connection's event loop, once the handshake is done. */
    private void check(Channel channel, SslHandler handler) {
        var unused = handler.handshakeFuture().addListener(handshake -> {
            SSLSession session = handler.engine().getSession();
            if (handshake.isSuccess() && channel.isActive() && isRevoked.test(session)) {
                LOG.warn(
                        "closing the connection of {} at {}: its certificate is revoked",
                        TlsContext.commonName(session),
                        channel.remoteAddress());
                // Below HTTP/2, which would wait for open watches.
                ChannelHandlerContext lowest = channel.pipeline().firstContext();
                var unusedClose = lowest.close();
            }
        });
    }
}
