package dev.akkad.api.call;

import dev.akkad.base.tls.TlsContext;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The other end of a connection.
 *
 * @param address with the port
 * @param name the common name of its verified certificate, else the address without the port. It grants nothing
 */
public record Remote(String address, String name) {
    public static final Remote UNKNOWN = new Remote("No remote client info.", "unknown");

    private static final String UNIX = "unix";

    /** @param tls null = none */
    public static Remote of(@Nullable SocketAddress socket, @Nullable SSLSession tls) {
        String commonName = tls == null ? "" : TlsContext.commonName(tls);
        if (socket instanceof InetSocketAddress inet) {
            String host = NetUtil.toAddressString(inet.getAddress());
            return new Remote(
                    NetUtil.toSocketAddressString(host, inet.getPort()), commonName.isEmpty() ? host : commonName);
        }
        return new Remote(UNIX, commonName.isEmpty() ? UNIX : commonName);
    }

    /** Of a connection that has had its handshake. */
    public static Remote of(Channel channel) {
        ClientConnection known = ClientConnection.of(channel);
        if (known != null) {
            return known.remote();
        }
        SslHandler ssl = channel.pipeline().get(SslHandler.class);
        return of(channel.remoteAddress(), ssl == null ? null : ssl.engine().getSession());
    }
}
