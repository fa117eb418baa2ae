package dev.akkad.api.metrics;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import com.sun.management.UnixOperatingSystemMXBean;
import dev.akkad.member.health.meter.Counts;
import dev.akkad.member.health.meter.Distribution;
import dev.akkad.member.health.meter.Distributions;
import dev.akkad.member.health.meter.Pauses;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;
import org.slf4j.LoggerFactory;

/**
 * The metrics of the process: {@link JvmMetrics}, {@code os_fd_*}, and those that need notifications from the garbage
 * collector. Loading the management beans takes a fraction of a second, so the constructor touches none of them.
 */
public final class RuntimeMetrics {
    private static final long FIRST_PAUSE_NANOS = 1_000_000;
    private static final int PAUSE_BUCKETS = 14;

    private final Distributions gcPauses =
            new Distributions(() -> Distribution.doubling(FIRST_PAUSE_NANOS, PAUSE_BUCKETS));
    private final Counts allocatedByPool = new Counts();
    private final Map<String, Long> usedAfterLastGc = new ConcurrentHashMap<>();
    private final Map<NotificationListener, NotificationEmitter> subscriptions = new ConcurrentHashMap<>();
    private final AtomicBoolean isCountingAllocations = new AtomicBoolean();
    private final AtomicBoolean isTimingPauses = new AtomicBoolean();

    RuntimeMetrics() {}

    void write(MetricFamilies families) {
        if (isCountingAllocations.compareAndSet(false, true)) {
            ManagementFactory.getGarbageCollectorMXBeans()
                    .forEach(collector -> subscribe(collector, gc -> countAllocations(gc.getGcInfo())));
        }
        families.counters(
                "jvm_memory_pool_allocated_bytes_total",
                "Total bytes allocated in a given JVM memory pool. Only updated after GC, not continuously.",
                "pool",
                allocatedByPool.all());
        families.histograms(
                "akkad_gc_pause_seconds",
                "Seconds for which garbage collection paused the member.",
                MetricFamilies.SECONDS,
                "gc",
                gcPauses.all());
        JvmMetrics.write(families);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            families.gauge("os_fd_used", "File descriptors in use.", system.getOpenFileDescriptorCount());
            families.gauge("os_fd_limit", "File descriptors allowed.", system.getMaxFileDescriptorCount());
        }
    }

    /** Counts what each pool grew by since the previous collection, and during this one (by promotion). */
    private void countAllocations(GcInfo gc) {
        Map<String, MemoryUsage> usageAfter = gc.getMemoryUsageAfterGc();
        gc.getMemoryUsageBeforeGc().forEach((pool, usage) -> {
            long before = usage.getUsed();
            long after = usageAfter.getOrDefault(pool, usage).getUsed();
            Long previous = usedAfterLastGc.put(pool, after);
            long grown = Math.max(0, before - (previous == null ? 0 : previous)) + Math.max(0, after - before);
            if (grown > 0) {
                allocatedByPool.of(pool).add(grown);
            }
        });
    }

    /** Times every stop-the-world pause from now on. */
    void listen(Pauses pauses) {
        if (!isTimingPauses.compareAndSet(false, true)) {
            return;
        }
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (stopsTheWorld(collector.getName())) {
                Distribution durations = gcPauses.of(collector.getName());
                subscribe(collector, gc -> {
                    long nanos = TimeUnit.MILLISECONDS.toNanos(gc.getGcInfo().getDuration());
                    durations.add(nanos);
                    pauses.note("garbage collection (" + gc.getGcCause() + ")", System.nanoTime(), nanos);
                });
            }
        }
    }

    private static boolean stopsTheWorld(String collector) {
        // "G1 Concurrent GC" reports the two pauses of a marking.
        return collector.startsWith("G1") || !collector.contains("Concurrent") && !collector.endsWith("Cycles");
    }

    private void subscribe(GarbageCollectorMXBean collector, Consumer<GarbageCollectionNotificationInfo> onGc) {
        if (collector instanceof NotificationEmitter emitter) {
            NotificationListener listener = (event, nothing) -> onNotification(event, onGc);
            emitter.addNotificationListener(listener, null, null);
            subscriptions.put(listener, emitter);
        }
    }

    void unsubscribe() {
        subscriptions.forEach((listener, emitter) -> {
            try {
                emitter.removeNotificationListener(listener);
            } catch (ListenerNotFoundException removedBefore) {
                // Closing twice is closing once.
            }
        });
    }

    private static void onNotification(Notification event, Consumer<GarbageCollectionNotificationInfo> onGc) {
        if (event.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)
                && event.getUserData() instanceof CompositeData data) {
            onGc.accept(GarbageCollectionNotificationInfo.from(data));
        }
    }

    /** Logs etcd's warning if four fifths of the allowed file descriptors are open. */
    public static void warnOfDescriptors() {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            warnOfDescriptors(system.getOpenFileDescriptorCount(), system.getMaxFileDescriptorCount());
        }
    }

    static void warnOfDescriptors(long used, long limit) {
        if (used >= limit / 5 * 4) {
            LoggerFactory.getLogger(RuntimeMetrics.class)
                    .atWarn()
                    .addKeyValue("used", used)
                    .addKeyValue("limit", limit)
                    .log("80% of file descriptors are used");
        }
    }
}
