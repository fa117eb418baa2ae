package dev.akkad.api.call;

import dev.akkad.base.heap.HeapPool;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Admits the connections of a port to the heap, and checks once a second which of their calls have stalled. */
public final class ClientConnections {
    final HeapPool heap;
    final ReclaimLog log;

    /** Each set is used on its own loop, and exists while that loop's timer runs. */
    private final Map<EventLoop, Set<ClientConnection>> byLoop = new ConcurrentHashMap<>();

    public ClientConnections(HeapPool heap) {
        this.heap = heap;
        this.log = new ReclaimLog(heap);
    }

    /** Call on the thread that accepts, before the channel costs more. If the result is false, close it. */
    public boolean admit(Channel accepted) {
        return new ClientConnection(this, accepted).admit();
    }

    /** Call on the connection's loop. */
    void onRegistered(ClientConnection connection, Channel channel) {
        Set<ClientConnection> open = byLoop.computeIfAbsent(channel.eventLoop(), loop -> {
            checkLater(loop);
            return new LinkedHashSet<>();
        });
        open.add(connection);
        var unused = channel.closeFuture().addListener(closed -> {
            open.remove(connection);
            connection.onClosed();
        });
    }

    private void checkLater(EventLoop loop) {
        var unused = loop.schedule(() -> check(loop), 1, TimeUnit.SECONDS);
    }

    private void check(EventLoop loop) {
        List<ClientConnection> open = List.copyOf(byLoop.getOrDefault(loop, Set.of()));
        if (open.isEmpty()) {
            byLoop.remove(loop);
            return;
        }
        checkLater(loop);
        open.forEach(ClientConnection::onSecond);
        heap.onSecond();
    }
}
