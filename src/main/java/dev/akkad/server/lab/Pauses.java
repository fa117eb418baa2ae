package dev.akkad.server.lab;

import dev.akkad.base.EnumNames;
import dev.akkad.member.runtime.supervision.ActorKind;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Which kinds of actor are paused, and until when. Thread-safe. */
final class Pauses {
    private final Map<ActorKind, Long> until = new ConcurrentHashMap<>();
    private final AtomicInteger blockedWrites = new AtomicInteger();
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

    /** The journal's actor does nothing but write, so it is paused by blocking its next write. */
    void beforeJournalWrite() {
        blockedWrites.incrementAndGet();
        Waits.hold(TimeUnit.MILLISECONDS.toNanos(LabApi.PAUSE_MILLIS_MAX), () -> leftNanos(ActorKind.RAFT_JOURNAL) > 0);
        blockedWrites.decrementAndGet();
    }

    /** The paused kinds by their names, each with the number of writes that it blocks. */
    Map<String, Integer> inForce() {
        return until.keySet().stream()
                .filter(kind -> leftNanos(kind) > 0)
                .collect(Collectors.toMap(
                        EnumNames::of, kind -> kind == ActorKind.RAFT_JOURNAL ? blockedWrites.get() : 0));
    }

    /** 0 = not paused. */
    long leftNanos(ActorKind kind) {
        Long end = until.get(kind);
        return end == null ? 0 : Math.max(0, end - nanoTime.getAsLong());
    }
}
