package dev.akkad.sim.network;

import dev.akkad.member.peer.remote.PeerTransport.Lane;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * The time that payloads take to enter one link. The lanes take turns in segments, as TCP connections do, so a
 * heartbeat waits for a segment of a snapshot but not for all of it.
 */
final class Bandwidth {
    private static final int SEGMENT_BYTES = 16 * 1024;
    private static final long BYTE_NANOS_AT_ONE_KILOBIT = TimeUnit.MILLISECONDS.toNanos(Byte.SIZE);

    private record Payload(int bytes, BooleanSupplier isLost, LongConsumer departure) {}

    private final Loop loop;
    private final Host wire;
    private final long kilobits;
    private final Map<Lane, Deque<Payload>> queues = new EnumMap<>(Lane.class);
    private long freeAtNanos;

    /** @param kilobits per second; 0 = no limit */
    Bandwidth(Loop loop, Host wire, long kilobits) {
        this.loop = loop;
        this.wire = wire;
        this.kilobits = kilobits;
    }

    /**
     * @param isLost asked between segments; the rest of a lost payload takes no time
     * @param departure gets the nanoseconds until the last byte has left; never called for a lost payload
     */
    void send(Lane lane, int bytes, BooleanSupplier isLost, LongConsumer departure) {
        if (kilobits == 0) {
            departure.accept(0);
            return;
        }
        Deque<Payload> queue = queues.computeIfAbsent(lane, unused -> new ArrayDeque<>());
        queue.add(new Payload(bytes, isLost, departure));
        if (queue.size() == 1) {
            pump(queue, 0);
        }
    }

    /** @param sent bytes of the first payload that have left */
    private void pump(Deque<Payload> queue, int sent) {
        for (int done = sent; !queue.isEmpty(); done = 0) {
            Payload first = queue.element();
            if (done > 0 && first.isLost().getAsBoolean()) {
                queue.removeIf(payload -> payload.isLost().getAsBoolean());
            } else if (first.bytes() - done > SEGMENT_BYTES) {
                int next = done + SEGMENT_BYTES;
                loop.later(wire, occupy(SEGMENT_BYTES), () -> pump(queue, next));
                return;
            } else {
                queue.remove().departure().accept(occupy(first.bytes() - done));
            }
        }
    }

    /** @return the nanoseconds until these bytes have left */
    private long occupy(int bytes) {
        freeAtNanos = Math.max(freeAtNanos, loop.nowNanos()) + bytes * BYTE_NANOS_AT_ONE_KILOBIT / kilobits;
        return freeAtNanos - loop.nowNanos();
    }
}
