package dev.akkad.member.peer.port;

import dev.akkad.base.PendingConnections;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.runtime.time.Clock;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Bounds what incoming connections may cost. Beyond a limit the oldest is closed, so that a member always gets in. */
final class IncomingLimits {
    /** Until a connection has introduced itself or is passed on to Artery. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Seven members that start together on one machine need half of it. */
    static final int HANDSHAKES_PER_SECOND_AND_ADDRESS = 100;

    static final int ADMITTED_MAX = 256;

    /** Each TLS connection holds 90 KiB of buffers. */
    private static final PendingConnections.Limits UNIDENTIFIED =
            new PendingConnections.Limits(256, 1024, TimeUnit.SECONDS.toNanos(1));

    private final Clock clock;
    private final SizeLimits sizes;
    private final PendingConnections<Channel> unidentified = new PendingConnections<>(UNIDENTIFIED);
    private final Map<Channel, Future<?>> deadlines = new HashMap<>();
    /** The one that has been quiet for longest comes first. */
    private final Map<Channel, Boolean> admitted = new LinkedHashMap<>(16, 0.75f, true);

    private final Map<Channel, Integer> partial = new LinkedHashMap<>();
    private final Map<InetAddress, Integer> handshakes = new HashMap<>();
    private long partialBytes;
    private long second;

    IncomingLimits(Clock clock, SizeLimits sizes) {
        this.clock = clock;
        this.sizes = sizes;
    }

    void accepted(Channel channel) {
        deadlines.put(
                channel, channel.eventLoop().schedule(() -> close(channel), PATIENCE.toNanos(), TimeUnit.NANOSECONDS));
        channel.closeFuture().addListener(closed -> forget(channel));
        unidentified.add(channel, clock.monotonicNanos()).ifPresent(this::close);
    }

    /** Takes one handshake from the budget of an address, so that no host can use up those of the members. */
    boolean mayShakeHands(InetAddress origin) {
        long now = TimeUnit.NANOSECONDS.toSeconds(clock.monotonicNanos());
        if (now != second) {
            second = now;
            handshakes.clear();
        }
        return handshakes.merge(origin, 1, Integer::sum) <= HANDSHAKES_PER_SECOND_AND_ADDRESS;
    }

    void identified(Channel channel) {
        unidentified.remove(channel);
        Future<?> deadline = deadlines.remove(channel);
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    void admitted(Channel channel) {
        identified(channel);
        admitted.put(channel, true);
        if (admitted.size() > ADMITTED_MAX) {
            close(admitted.keySet().iterator().next());
        }
    }

    void active(Channel channel) {
        admitted.replace(channel, true);
    }

    /** Makes room for a payload that arrives in several reads. */
    void reserve(Channel channel, int bytes) {
        while (!partial.isEmpty() && partialBytes + bytes > sizes.partialBytesMax()) {
            close(partial.keySet().iterator().next());
        }
        partial.put(channel, bytes);
        partialBytes += bytes;
    }

    void release(Channel channel) {
        Integer bytes = partial.remove(channel);
        partialBytes -= bytes == null ? 0 : bytes;
    }

    private void close(Channel channel) {
        forget(channel);
        // Below TLS, which would wait for the peer to take its closing alert.
        var unused = channel.pipeline().firstContext() == null
                ? channel.close()
                : channel.pipeline().firstContext().close();
    }

    private void forget(Channel channel) {
        identified(channel);
        admitted.remove(channel);
        release(channel);
    }
}
