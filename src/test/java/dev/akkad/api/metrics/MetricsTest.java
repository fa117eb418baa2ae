package dev.akkad.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private final Metrics metrics = new Metrics(ServerVersion.DEFAULT);

    private List<String> lines(String prefix) {
        String page = new String(metrics.scrape(""), StandardCharsets.UTF_8);
        return page.lines().filter(line -> line.startsWith(prefix)).toList();
    }

    @Test
    void theJvmAndTheProcessHaveTheFamiliesOfThePrometheusClient() {
        List<String> expected = """
            jvm_buffer_pool_capacity_bytes gauge
            jvm_buffer_pool_used_buffers gauge
            jvm_buffer_pool_used_bytes gauge
            jvm_classes_currently_loaded gauge
            jvm_classes_loaded_total counter
            jvm_classes_unloaded_total counter
            jvm_compilation_time_seconds_total counter
            jvm_gc_collection_seconds summary
            jvm_memory_committed_bytes gauge
            jvm_memory_init_bytes gauge
            jvm_memory_max_bytes gauge
            jvm_memory_objects_pending_finalization gauge
            jvm_memory_pool_collection_committed_bytes gauge
            jvm_memory_pool_collection_init_bytes gauge
            jvm_memory_pool_collection_max_bytes gauge
            jvm_memory_pool_collection_used_bytes gauge
            jvm_memory_pool_committed_bytes gauge
            jvm_memory_pool_init_bytes gauge
            jvm_memory_pool_max_bytes gauge
            jvm_memory_pool_used_bytes gauge
            jvm_memory_used_bytes gauge
            jvm_runtime_info gauge
            jvm_threads_current gauge
            jvm_threads_daemon gauge
            jvm_threads_deadlocked gauge
            jvm_threads_deadlocked_monitor gauge
            jvm_threads_peak gauge
            jvm_threads_started_total counter
            jvm_threads_state gauge
            process_cpu_seconds_total counter
            process_max_fds gauge
            process_open_fds gauge
            process_start_time_seconds gauge
            """.lines().map(family -> "# TYPE " + family).toList();

        assertThat(lines("# TYPE")).containsAll(expected);
    }

    @Test
    void clientsCannotCreateUnboundedSeries() {
        for (int i = 0; i < 100; i++) {
            metrics.onClientRequest("unary", "3 " + i);
        }

        assertThat(lines("etcd_server_client_requests_total"))
                .hasSize(65)
                .contains(
                        "etcd_server_client_requests_total{client_api_version=\"3 63\",type=\"unary\"} 1",
                        "etcd_server_client_requests_total{client_api_version=\"other\",type=\"unary\"} 36");
    }
}
