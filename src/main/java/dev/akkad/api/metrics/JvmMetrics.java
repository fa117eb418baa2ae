package dev.akkad.api.metrics;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.prometheus.metrics.config.PrometheusProperties;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmCompilationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmNativeMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.stream.Stream;

/** Copies the Prometheus client's {@code jvm_*} and {@code process_*} onto the page. */
final class JvmMetrics {
    private JvmMetrics() {}

    static void write(MetricFamilies families) {
        for (MetricSnapshot metric : collectors().scrape()) {
            metric.getDataPoints().forEach(series -> write(families, metric.getMetadata(), series));
        }
    }

    /** The client's count of allocations is missing, because an embedded member could never remove its listener. */
    private static PrometheusRegistry collectors() {
        // By default the client would read the Prometheus settings of the program that embeds this member.
        PrometheusProperties settings = PrometheusProperties.builder().build();
        PrometheusRegistry registry = new PrometheusRegistry();
        JvmBufferPoolMetrics.builder(settings).register(registry);
        JvmClassLoadingMetrics.builder(settings).register(registry);
        JvmCompilationMetrics.builder(settings).register(registry);
        JvmGarbageCollectorMetrics.builder(settings).register(registry);
        JvmMemoryMetrics.builder(settings).register(registry);
        JvmRuntimeInfoMetric.builder(settings).register(registry);
        JvmThreadsMetrics.builder(settings).register(registry);
        ProcessMetrics.builder(settings).register(registry);
        if (tracksNativeMemory()) {
            JvmNativeMemoryMetrics.builder(settings).register(registry);
        }
        return registry;
    }

    /** The client would start the JVM's MBean server to find that out, also in a program that embeds this member. */
    private static boolean tracksNativeMemory() {
        try {
            HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return vm != null
                    && !vm.getVMOption("NativeMemoryTracking").getValue().equals("off");
        } catch (IllegalArgumentException notHotSpot) {
            return false;
        }
    }

    private static void write(MetricFamilies families, MetricMetadata metric, DataPointSnapshot series) {
        String name = metric.getPrometheusName();
        String help = Objects.requireNonNull(metric.getHelp());
        String[] labels = series.getLabels().stream()
                .flatMap(label -> Stream.of(label.getName(), label.getValue()))
                .toArray(String[]::new);
        switch (series) {
            case GaugeDataPointSnapshot gauge -> families.gauge(name, help, gauge.getValue(), labels);
            case CounterDataPointSnapshot count -> families.counter(name + "_total", help, count.getValue(), labels);
            case InfoDataPointSnapshot _ -> families.gauge(name + "_info", help, 1, labels);
            case SummaryDataPointSnapshot summary ->
                families.summaries(name, help).addSummary(summary.getSum(), summary.getCount(), labels);
            default -> throw new IllegalStateException(name + " is of a kind that the page cannot show");
        }
    }
}
