package dev.akkad.member.peer.port;

import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.file.InvalidPathException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Resolves peer URLs off the event loop. Dials of one URL share a lookup: it cannot be cancelled, and the repeated
 * dials of one name that hangs would take every thread. Used on the loop only.
 */
final class Lookups {
    private final PortContext port;
    private final Map<String, CompletableFuture<List<SocketAddress>>> underWay = new HashMap<>();

    Lookups(PortContext port) {
        this.port = port;
    }

    /** @param then gets the addresses in a later turn of the loop; none if the lookup failed */
    void lookUp(String url, Consumer<List<SocketAddress>> then) {
        underWay.values().removeIf(CompletableFuture::isDone);
        var unused = underWay.computeIfAbsent(url, key -> begin(key, port.lookups()))
                .thenAccept(addresses -> PeerPort.unlessClosed(port.loop(), () -> then.accept(addresses)));
    }

    private static CompletableFuture<List<SocketAddress>> begin(String url, Executor threads) {
        try {
            return CompletableFuture.supplyAsync(() -> addresses(url), threads);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(List.of());
        }
    }

    private static List<SocketAddress> addresses(String url) {
        try {
            return Sockets.lookUp(url);
        } catch (UnknownHostException | InvalidPathException e) {
            return List.of();
        }
    }
}
