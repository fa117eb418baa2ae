package dev.akkad.server;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps a small heap small. From Java 25 on the parallel collector leaves the old generation alone until it has reached
 * its limit, by default a quarter of the machine's memory, so a member with little data would fill gigabytes with
 * garbage. This asks for a collection while that is still a short pause.
 */
public final class SmallHeap {
    /** A pause grows with what is alive. Above this it might be long, and the collector knows best. */
    static final long USED_BYTES_MAX = 96L << 20;
    /** Less garbage is not worth a pause. A member without data has about as much alive. */
    static final long GARBAGE_BYTES_MIN = 16L << 20;

    /** A heap that grows by more in one interval is under heavy load: many requests would wait, to no lasting gain. */
    private static final long GROWTH_BYTES_MAX = USED_BYTES_MAX / 2;

    private static final long INTERVAL_SECONDS = 20;

    private final LongSupplier usedBytes;
    private final Runnable collect;
    private long aliveBytes = GARBAGE_BYTES_MIN;
    private long checkedBytes = GARBAGE_BYTES_MIN;

    /** @param usedBytes of the old generation */
    SmallHeap(LongSupplier usedBytes, Runnable collect) {
        this.usedBytes = usedBytes;
        this.collect = collect;
    }

    /** Watches the heap of this process until it ends; does nothing with another collector. */
    public static void watch() {
        SmallHeap heap = new SmallHeap(SmallHeap::oldGenerationBytes, System::gc);
        var unused = Executors.newSingleThreadScheduledExecutor(work -> {
                    Thread thread = new Thread(work, "akkad-heap");
                    thread.setDaemon(true);
                    return thread;
                })
                .scheduleWithFixedDelay(heap::check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    void check() {
        long used = usedBytes.getAsLong();
        boolean staysSmall = used <= USED_BYTES_MAX && used - checkedBytes <= GROWTH_BYTES_MAX;
        if (staysSmall && used - aliveBytes >= Math.max(GARBAGE_BYTES_MIN, aliveBytes / 2)) {
            collect.run();
            aliveBytes = usedBytes.getAsLong();
        }
        checkedBytes = usedBytes.getAsLong();
    }

    private static long oldGenerationBytes() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("PS Old Gen")) {
                return pool.getUsage().getUsed();
            }
        }
        return 0;
    }
}
