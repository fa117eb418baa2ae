package dev.akkad.api.metrics;

import dev.akkad.member.health.meter.Distribution;

/**
 * etcd's metrics for things that akkad does not have: bbolt pages, raft snapshot files, the gRPC proxy. They exist, at
 * 0, so that rules and dashboards that name them still evaluate.
 */
final class PlaceholderMetrics {
    private static final long FIRST_NANOS = 1_000_000;
    private static final int BUCKETS = 14;

    private PlaceholderMetrics() {}

    static void write(MetricFamilies families) {
        durations(
                families,
                "etcd_debugging_disk_backend_commit_rebalance_duration_seconds",
                "Always 0: there is no bbolt.");
        durations(
                families, "etcd_debugging_disk_backend_commit_spill_duration_seconds", "Always 0: there is no bbolt.");
        durations(
                families,
                "etcd_debugging_snap_save_marshalling_duration_seconds",
                "Always 0: there are no Raft snapshot files.");
        durations(
                families,
                "etcd_debugging_snap_save_total_duration_seconds",
                "Always 0: there are no Raft snapshot files.");
        durations(families, "etcd_snap_fsync_duration_seconds", "Always 0: there are no Raft snapshot files.");
        families.gauge("etcd_grpc_proxy_cache_hits_total", "Always 0: there is no proxy.", 0);
        families.gauge("etcd_grpc_proxy_cache_keys_total", "Always 0: there is no proxy.", 0);
        families.gauge("etcd_grpc_proxy_cache_misses_total", "Always 0: there is no proxy.", 0);
        families.counter("etcd_grpc_proxy_events_coalescing_total", "Always 0: there is no proxy.", 0);
        families.gauge("etcd_grpc_proxy_watchers_coalescing_total", "Always 0: there is no proxy.", 0);
    }

    private static void durations(MetricFamilies families, String name, String help) {
        families.histogram(name, help, MetricFamilies.SECONDS, Distribution.doubling(FIRST_NANOS, BUCKETS));
    }
}
