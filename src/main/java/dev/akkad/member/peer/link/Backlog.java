package dev.akkad.member.peer.link;

import dev.akkad.base.CompositeBytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Payloads that wait for a connection, oldest first. */
final class Backlog {
    /** Counted for each payload, so that the bound in bytes also holds for very small ones. */
    static final int OVERHEAD_BYTES = 64;

    private record Waiting(CompositeBytes payload, long sinceMillis) {}

    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long bytes;

    void add(CompositeBytes payload, long nowMillis) {
        waiting.add(new Waiting(payload, nowMillis));
        bytes += payload.length() + OVERHEAD_BYTES;
    }

    int size() {
        return waiting.size();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Drops the oldest payloads until at most {@code bytesMax} wait, and none since before {@code oldestMillis}.
     *
     * @return how many were dropped
     */
    int trim(long bytesMax, long oldestMillis) {
        int dropped = 0;
        while (!waiting.isEmpty() && (bytes > bytesMax || waiting.element().sinceMillis() < oldestMillis)) {
            take();
            dropped++;
        }
        return dropped;
    }

    void drainTo(Consumer<CompositeBytes> target) {
        while (!waiting.isEmpty()) {
            target.accept(take());
        }
    }

    private CompositeBytes take() {
        CompositeBytes payload = waiting.remove().payload();
        bytes -= payload.length() + OVERHEAD_BYTES;
        return payload;
    }
}
