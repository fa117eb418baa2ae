package dev.akkad.api.metrics;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.CompilationMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** {@code jvm_*}, with the names, labels and help of the Prometheus Java client, so that JVM dashboards work. */
final class JvmMetrics {
    private static final double MILLIS_PER_SECOND = 1e3;
    private static final Pattern NATIVE_POOL =
            Pattern.compile("([A-Z][A-Za-z\\s]*[A-Za-z]+).*reserved=(\\d+), committed=(\\d+)");

    private final MetricFamilies families;

    JvmMetrics(MetricFamilies families) {
        this.families = families;
    }

    void write() {
        families.gauge(
                "jvm_runtime_info",
                "JVM runtime info",
                1,
                "runtime",
                System.getProperty("java.runtime.name", "unknown"),
                "vendor",
                System.getProperty("java.vm.vendor", "unknown"),
                "version",
                System.getProperty("java.runtime.version", "unknown"));
        for (GarbageCollectorMXBean gc : ManagementFactory.getGarbageCollectorMXBeans()) {
            families.summaries("jvm_gc_collection_seconds", "Time spent in a given JVM garbage collector in seconds.")
                    .addSummary(
                            gc.getCollectionTime() / MILLIS_PER_SECOND, gc.getCollectionCount(), "gc", gc.getName());
        }
        classes();
        threads();
        memory();
        ManagementFactory.getMemoryPoolMXBeans().forEach(this::pool);
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).forEach(this::buffers);
        nativeMemory();
    }

    private void classes() {
        ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
        families.gauge(
                "jvm_classes_currently_loaded",
                "The number of classes that are currently loaded in the JVM",
                classes.getLoadedClassCount());
        String total = "The total number of classes that have been %s since the JVM has started execution";
        families.counter("jvm_classes_loaded_total", total.formatted("loaded"), classes.getTotalLoadedClassCount());
        families.counter("jvm_classes_unloaded_total", total.formatted("unloaded"), classes.getUnloadedClassCount());
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        if (compiler != null && compiler.isCompilationTimeMonitoringSupported()) {
            families.counter(
                    "jvm_compilation_time_seconds_total",
                    "The total time in seconds taken for HotSpot class compilation",
                    compiler.getTotalCompilationTime() / MILLIS_PER_SECOND);
        }
    }

    private void threads() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        families.gauge("jvm_threads_current", "Current thread count of a JVM", threads.getThreadCount());
        families.gauge("jvm_threads_daemon", "Daemon thread count of a JVM", threads.getDaemonThreadCount());
        families.gauge("jvm_threads_peak", "Peak thread count of a JVM", threads.getPeakThreadCount());
        families.counter(
                "jvm_threads_started_total", "Started thread count of a JVM", threads.getTotalStartedThreadCount());
        String cycles = "Cycles of JVM-threads that are in deadlock waiting to acquire object monitors";
        families.gauge(
                "jvm_threads_deadlocked", cycles + " or ownable synchronizers", count(threads.findDeadlockedThreads()));
        families.gauge("jvm_threads_deadlocked_monitor", cycles, count(threads.findMonitorDeadlockedThreads()));
        Map<String, Long> byState = new TreeMap<>(Map.of("UNKNOWN", 0L));
        for (Thread.State state : Thread.State.values()) {
            byState.put(state.name(), 0L);
        }
        for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds(), 0)) {
            if (thread != null) { // null: it has ended since its id was read
                byState.merge(thread.getThreadState().name(), 1L, Long::sum);
            }
        }
        families.gauges("jvm_threads_state", "Current count of threads by state", "state", byState);
    }

    private static int count(long @Nullable [] threadIds) {
        return threadIds == null ? 0 : threadIds.length;
    }

    @SuppressWarnings("deprecation") // Finalizers still run, and Prometheus' own client reports their queue too.
    private void memory() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        families.gauge(
                "jvm_memory_objects_pending_finalization",
                "The number of objects waiting in the finalizer queue.",
                memory.getObjectPendingFinalizationCount());
        area(memory.getHeapMemoryUsage(), "area", "heap");
        area(memory.getNonHeapMemoryUsage(), "area", "nonheap");
    }

    private void area(MemoryUsage usage, String... label) {
        String of = " of a given JVM memory area.";
        families.gauge("jvm_memory_used_bytes", "Used bytes" + of, usage.getUsed(), label);
        families.gauge("jvm_memory_committed_bytes", "Committed (bytes)" + of, usage.getCommitted(), label);
        families.gauge("jvm_memory_max_bytes", "Max (bytes)" + of, usage.getMax(), label);
        families.gauge("jvm_memory_init_bytes", "Initial bytes" + of, usage.getInit(), label);
    }

    private void pool(MemoryPoolMXBean pool) {
        String[] label = {"pool", pool.getName()};
        String of = " of a given JVM memory pool.";
        MemoryUsage now = pool.getUsage();
        if (now != null) {
            families.gauge("jvm_memory_pool_used_bytes", "Used bytes" + of, now.getUsed(), label);
            families.gauge("jvm_memory_pool_committed_bytes", "Committed bytes" + of, now.getCommitted(), label);
            families.gauge("jvm_memory_pool_max_bytes", "Max bytes" + of, now.getMax(), label);
            families.gauge("jvm_memory_pool_init_bytes", "Initial bytes" + of, now.getInit(), label);
        }
        MemoryUsage last = pool.getCollectionUsage();
        if (last != null) {
            String name = "jvm_memory_pool_collection_";
            String after = " after last collection";
            families.gauge(name + "used_bytes", "Used bytes" + after + of, last.getUsed(), label);
            families.gauge(name + "committed_bytes", "Committed" + after + " bytes" + of, last.getCommitted(), label);
            families.gauge(name + "max_bytes", "Max bytes" + after + of, last.getMax(), label);
            families.gauge(name + "init_bytes", "Initial" + after + " bytes" + of, last.getInit(), label);
        }
    }

    private void buffers(BufferPoolMXBean pool) {
        String[] label = {"pool", pool.getName()};
        String of = " of a given JVM buffer pool.";
        families.gauge("jvm_buffer_pool_used_bytes", "Used bytes" + of, pool.getMemoryUsed(), label);
        families.gauge("jvm_buffer_pool_capacity_bytes", "Bytes capacity" + of, pool.getTotalCapacity(), label);
        families.gauge("jvm_buffer_pool_used_buffers", "Used buffers" + of, pool.getCount(), label);
    }

    private void nativeMemory() {
        MetricFamilies.Family reserved = families.gauges(
                "jvm_native_memory_reserved_bytes",
                "Reserved bytes of a given JVM."
                        + " Reserved memory represents the total amount of memory the JVM can potentially use.");
        MetricFamilies.Family committed = families.gauges(
                "jvm_native_memory_committed_bytes",
                "Committed bytes of a given JVM."
                        + " Committed memory represents the amount of memory the JVM is using right now.");
        for (Matcher pool = NATIVE_POOL.matcher(nativeMemorySummary()); pool.find(); ) {
            reserved.add(Double.valueOf(pool.group(2)), "pool", pool.group(1));
            committed.add(Double.valueOf(pool.group(3)), "pool", pool.group(1));
        }
    }

    /** The output of {@code jcmd VM.native_memory}; empty without {@code -XX:NativeMemoryTracking}. */
    private static String nativeMemorySummary() {
        try {
            HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            if (vm == null || vm.getVMOption("NativeMemoryTracking").getValue().equals("off")) {
                return "";
            }
            ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            Object[] arguments = {new String[] {"summary", "scale=B"}};
            String[] types = {String[].class.getName()};
            return String.valueOf(
                    ManagementFactory.getPlatformMBeanServer().invoke(commands, "vmNativeMemory", arguments, types));
        } catch (JMException | IllegalArgumentException notHotSpot) {
            return "";
        }
    }
}
