package dev.akkad.api.metrics;

import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.tenant.TenantUsage;
import java.util.List;

/** The metrics of tenants. Any client may scrape, so only their numbers are for all, and not their names. */
final class TenantMetrics {
    private TenantMetrics() {}

    /** @param seen those that the scraper may see */
    static void write(MetricFamilies families, List<TenantUsage> all, List<TenantUsage> seen) {
        families.gauge("akkad_tenants", "Tenants of the cluster.", all.size());
        families.gauge(
                "akkad_tenants_near_limit",
                "Tenants that use more than 80 % of a limit, or whose last write was refused here.",
                all.stream().filter(TenantUsage::isNearLimit).count());
        for (TenantUsage usage : seen) {
            String name = usage.tenant().name();
            Amounts limits = usage.tenant().limits();
            write(families, name, "bytes", usage.used().bytes(), limits.bytes());
            write(families, name, "keys", usage.used().keys(), limits.keys());
            write(families, name, "leases", usage.used().leases(), limits.leases());
            families.gauge(
                    "akkad_tenant_history_bytes",
                    "The part of a tenant's bytes that a compaction would free.",
                    usage.historyBytes(),
                    "tenant",
                    name);
            families.gauge(
                    "akkad_tenant_near_limit",
                    "Whether a tenant counts in akkad_tenants_near_limit.",
                    usage.isNearLimit() ? 1 : 0,
                    "tenant",
                    name);
        }
    }

    private static void write(MetricFamilies families, String tenant, String resource, long used, long limit) {
        String[] labels = {"resource", resource, "tenant", tenant};
        families.gauge("akkad_tenant_used", "The bytes, keys and leases that a tenant uses.", used, labels);
        if (limit != Amounts.UNLIMITED) {
            families.gauge("akkad_tenant_limit", "The limits that a tenant has.", limit, labels);
        }
    }
}
