package dev.akkad.api;

import dev.akkad.api.call.Loop;
import dev.akkad.base.net.http.HeadObserver;
import dev.akkad.base.net.http.HeldPreface;
import dev.akkad.base.net.http.Http2Codec;
import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The gRPC connections of one event loop that wait until the member can serve. On that loop only. */
final class HeldConnections {
    private static final long POLL_MILLIS = 5;

    /** In one poll. Each is pending until its acknowledgement is read, and too many of those evict each other. */
    private static final int RELEASES_MAX = 128;

    /** A client with the policy pick_first tries no other member while it has a connection, and never gives one up. */
    private static final long HOLD_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final Loop loop;
    /** Since when each is held, the oldest first. */
    private final Map<HeldPreface, Long> held = new LinkedHashMap<>();

    private boolean isPollDue;

    HeldConnections(Loop loop) {
        this.loop = loop;
    }

    /** Installs a codec, whose preface waits for as long as the member holds its clients. */
    Http2Codec install(Channel connection, HeadObserver observer, Supplier<Http2Codec> installation) {
        if (!loop.member().holdsClients()) {
            return installation.get();
        }
        HeldPreface preface = new HeldPreface(observer, held::remove);
        held.put(preface, loop.nanos());
        connection.pipeline().addLast(preface);
        Http2Codec codec = installation.get();
        preface.listenTo(codec);
        pollLater();
        return codec;
    }

    private void pollLater() {
        if (!isPollDue && !held.isEmpty()) {
            isPollDue = true;
            loop.after(POLL_MILLIS, this::poll);
        }
    }

    private void poll() {
        isPollDue = false;
        if (!loop.member().holdsClients()) {
            held.keySet().stream().limit(RELEASES_MAX).toList().forEach(HeldPreface::release);
        } else {
            long now = loop.nanos();
            held.entrySet().stream()
                    .takeWhile(since -> now - since.getValue() > HOLD_NANOS_MAX)
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(HeldPreface::close);
        }
        pollLater();
    }
}
