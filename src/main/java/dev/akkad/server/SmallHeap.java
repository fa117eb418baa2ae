package dev.akkad.server;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps a small heap small. From Java 25 on the parallel collector leaves the old generation alone until it has reached
 * its limit, by default a quarter of the machine's memory, so a member with little data would fill gigabytes with
 * garbage. This asks for a collection while that is still a short pause, and not under heavy load, where hundreds of
 * requests would wait for it.
 */
public final class SmallHeap {
    /** A pause grows with what is alive. Above this it might be long, and the collector knows best. */
    static final long USED_BYTES_MAX = 96L << 20;
    /** Less garbage is not worth a pause. A member without data has about as much alive. */
    static final long GARBAGE_BYTES_MIN = 16L << 20;

    private static final long INTERVAL_SECONDS = 20;

    /** A process that used more than a third of a processor in an interval is under heavy load. */
    private static final long BUSY_MILLIS = INTERVAL_SECONDS * 1000 / 3;

    private final LongSupplier usedBytes;
    private final LongSupplier processorMillis;
    private final Runnable collect;
    private long aliveBytes = GARBAGE_BYTES_MIN;
    private long checkedAtProcessorMillis;

    /** @param usedBytes of the old generation */
    SmallHeap(LongSupplier usedBytes, LongSupplier processorMillis, Runnable collect) {
        this.usedBytes = usedBytes;
        this.processorMillis = processorMillis;
        this.collect = collect;
    }

    /** Watches the heap of this process until it ends; does nothing with another collector. */
    public static void watch() {
        SmallHeap heap = new SmallHeap(SmallHeap::oldGenerationBytes, SmallHeap::processorMillis, System::gc);
        var unused = Executors.newSingleThreadScheduledExecutor(work -> {
                    Thread thread = new Thread(work, "akkad-heap");
                    thread.setDaemon(true);
                    return thread;
                })
                .scheduleWithFixedDelay(heap::check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    void check() {
        long now = processorMillis.getAsLong();
        boolean isBusy = now - checkedAtProcessorMillis > BUSY_MILLIS;
        checkedAtProcessorMillis = now;
        long used = usedBytes.getAsLong();
        if (!isBusy && used <= USED_BYTES_MAX && used - aliveBytes >= Math.max(GARBAGE_BYTES_MIN, aliveBytes / 2)) {
            collect.run();
            aliveBytes = usedBytes.getAsLong();
        }
    }

    private static long processorMillis() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toMillis();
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
