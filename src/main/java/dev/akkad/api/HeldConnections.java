package dev.akkad.api;

import dev.akkad.api.call.Loop;
import dev.akkad.net.http.HeadObserver;
import dev.akkad.net.http.HeldPreface;
import dev.akkad.net.http.Http2Codec;
import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/** The gRPC connections of one event loop that wait until the member can serve. On that loop only. */
final class HeldConnections {
    private static final long POLL_MILLIS = 5;

    /** In one poll. Each is pending until its acknowledgement is read, and too many of those evict each other. */
    private static final int RELEASES_MAX = 128;

    private final Loop loop;
    private final Set<HeldPreface> held = new LinkedHashSet<>();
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
        held.add(preface);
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
            held.stream().limit(RELEASES_MAX).toList().forEach(HeldPreface::release);
        }
        pollLater();
    }
}
