package dev.akkad.server;

import dev.akkad.member.meter.MemberMeters;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the heap near what is alive. From Java 25 on the parallel collector leaves the old generation alone until it
 * has reached its limit, by default a quarter of the machine's memory, so a member with little data would fill
 * gigabytes with garbage. This asks for a full collection whenever it has grown by half, if the pause is short.
 */
public final class OldGeneration {
    /**
     * Of the index's weight, leases and watchers together. A pause grows with them, and above this it might cost an
     * election.
     */
    static final long ITEMS_MAX = 250_000;

    /** Less garbage is not worth a pause. A member without data has about as much alive. */
    static final long GARBAGE_BYTES_MIN = 16L << 20;

    /** The time between two collections, in multiples of the first one's pause: too rare for a 99th percentile. */
    static final long PAUSES_APART = 500;

    /** A process that was frozen during one collection must not go without them for hours. */
    static final long APART_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    private static final long INTERVAL_SECONDS = 5;

    private final Set<MemberMeters> members = ConcurrentHashMap.newKeySet();
    private final LongSupplier usedBytes;
    private final LongSupplier nanos;
    private final Runnable collect;
    private long aliveBytes = GARBAGE_BYTES_MIN;
    private long dueNanos;

    OldGeneration(LongSupplier usedBytes, LongSupplier nanos, Runnable collect) {
        this.usedBytes = usedBytes;
        this.nanos = nanos;
        this.collect = collect;
        this.dueNanos = nanos.getAsLong();
    }

    /** Watches the heap of this process until it ends; does nothing with another collector. */
    public static OldGeneration watch() {
        OldGeneration heap = new OldGeneration(OldGeneration::usedBytes, System::nanoTime, System::gc);
        var unused = Executors.newSingleThreadScheduledExecutor(work -> {
                    Thread thread = new Thread(work, "akkad-heap");
                    thread.setDaemon(true);
                    return thread;
                })
                .scheduleWithFixedDelay(heap::check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        return heap;
    }

    /** Counts the member's items until it ends, and returns it. */
    public ActorMember counting(ActorMember member) {
        count(member.system().node().meters(), member.termination());
        return member;
    }

    void count(MemberMeters meters, CompletionStage<?> end) {
        members.add(meters);
        end.thenRun(() -> members.remove(meters));
    }

    void check() {
        long begin = nanos.getAsLong();
        long used = usedBytes.getAsLong();
        aliveBytes = Math.min(aliveBytes, Math.max(GARBAGE_BYTES_MIN, used)); // the collector may have run by itself
        if (used - aliveBytes >= Math.max(GARBAGE_BYTES_MIN, aliveBytes / 2)
                && begin - dueNanos >= 0
                && hasFewItems()) {
            collect.run();
            aliveBytes = usedBytes.getAsLong();
            dueNanos = begin + Math.min(APART_NANOS_MAX, PAUSES_APART * (nanos.getAsLong() - begin));
        }
    }

    /** A store that is being loaded may hold any number. */
    private boolean hasFewItems() {
        long items = 0;
        for (MemberMeters member : members) {
            items += member.keys().indexWeight().orElse(ITEMS_MAX + 1);
            items += member.leases().live() + member.watches().watchers.sum();
        }
        return !members.isEmpty() && items <= ITEMS_MAX;
    }

    private static long usedBytes() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("PS Old Gen")) {
                return pool.getUsage().getUsed();
            }
        }
        return 0;
    }
}
