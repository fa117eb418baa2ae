package dev.akkad.bench;

import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Endpoint;
import dev.akkad.tools.client.Loops;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * A member's client port and how to connect to it.
 *
 * @param tls null for plain text
 */
public record Target(Endpoint endpoint, @Nullable SSLContext tls) {
    private static final int CONNECT_MILLIS_MAX = 5_000;

    /** Parses a comma-separated list of plain-text endpoints. */
    static List<Target> parseAll(String text) {
        return Endpoint.parseAll(text).stream()
                .map(endpoint -> new Target(endpoint, null))
                .toList();
    }

    CompletableFuture<Connection> connect(Loops loops, EventLoop loop) {
        if (tls == null) {
            return loops.connect(endpoint, loop);
        }
        SSLEngine engine = tls.createSSLEngine(endpoint.host(), endpoint.port());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        engine.setSSLParameters(parameters);
        InetSocketAddress address = new InetSocketAddress(endpoint.host(), endpoint.port());
        return loops.connect(address, toString(), engine, CONNECT_MILLIS_MAX, loop);
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }
}
