package dev.akkad.lab;

import dev.akkad.member.supervision.ActorKind;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Which kinds of actor are paused, and until when. Thread-safe. */
final class Pauses {
    private final Map<ActorKind, Long> until = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    Pauses(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void hold(ActorKind kind, long nanos) {
        until.put(kind, nanoTime.getAsLong() + nanos);
    }

    void heal() {
        until.clear();
    }

    /** 0 = not paused. */
    long leftNanos(ActorKind kind) {
        Long end = until.get(kind);
        return end == null ? 0 : Math.max(0, end - nanoTime.getAsLong());
    }
}
