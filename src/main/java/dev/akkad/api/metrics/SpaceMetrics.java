package dev.akkad.api.metrics;

import dev.akkad.machine.Response;
import dev.akkad.member.Member;
import dev.akkad.member.MemberStatus;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** The metrics of space: defragmenting, alarms, and how near the quota is. */
final class SpaceMetrics {

    private final PrometheusRegistry registry;

    SpaceMetrics(PrometheusRegistry registry) {
        this.registry = registry;
    }

    void bind(Member member) {
        GaugeWithCallback.builder()
                .name("etcd_debugging_server_alarms")
                .help("Alarms that are raised.")
                .labelNames("server_id", "alarm_type")
                .callback(gauge -> {
                    for (Response.AlarmMember alarm : member.status().alarms()) {
                        gauge.call(
                                1,
                                Long.toHexString(alarm.memberId()),
                                alarm.type().name());
                    }
                })
                .register(registry);
        GaugeWithCallback.builder()
                .name("akkad_quota_used_ratio")
                .help("Bytes of the store by its quota, from 1 on growth is refused; 0 without a quota.")
                .callback(gauge -> gauge.call(ratio(member.status().store())))
                .register(registry);
    }

    private static double ratio(MemberStatus.Store store) {
        return store.quotaBytes() <= 0 ? 0 : (double) store.sizeBytes() / store.quotaBytes();
    }
}
