package dev.akkad.bench;

import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Endpoint;
import dev.akkad.tools.client.Loops;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A member's client port and how to connect to it.
 *
 * @param tls null for plain text
 */
public record Target(Endpoint endpoint, @Nullable SSLContext tls) {
    /** Parses a comma-separated list of plain-text endpoints. */
    static List<Target> parseAll(String text) {
        return Endpoint.parseAll(text).stream()
                .map(endpoint -> new Target(endpoint, null))
                .toList();
    }

    CompletableFuture<Connection> connect(Loops loops, EventLoop loop) {
        return loops.connect(endpoint, tls, loop);
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }
}
