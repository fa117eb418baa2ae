package dev.akkad.api.metrics;

import dev.akkad.machine.request.Response;
import dev.akkad.member.client.MemberStatus;

/** The metrics that come from a member's status: its role, its log, its store and its alarms. */
final class StatusMetrics {
    private StatusMetrics() {}

    static void write(MetricFamilies families, MemberStatus status) {
        families.gauge(
                "etcd_server_id", "Identity of this member.", 1, "server_id", Long.toHexString(status.memberId()));
        MemberStatus.Version agreed = status.version();
        if (!agreed.cluster().isEmpty()) {
            families.gauge(
                    "etcd_cluster_version", "Version all members support.", 1, "cluster_version", agreed.majorMinor());
        }
        MetricFamilies.Family alarms = families.gauges("etcd_debugging_server_alarms", "Alarms that are raised.");
        for (Response.AlarmMember alarm : status.alarms()) {
            String type = alarm.type().name();
            alarms.add(1, "server_id", Long.toHexString(alarm.memberId()), "alarm_type", type);
        }
        raft(families, status);
        store(families, status.store());
    }

    private static void raft(MetricFamilies families, MemberStatus status) {
        boolean hasLeader = status.leaderId() != 0;
        boolean isLeader = hasLeader && status.leaderId() == status.memberId();
        var raft = status.raft();
        families.gauge("etcd_server_has_leader", "Whether a leader is known.", hasLeader ? 1 : 0);
        families.gauge("etcd_server_is_leader", "Whether this member leads.", isLeader ? 1 : 0);
        families.gauge("etcd_server_is_learner", "Whether this member is a learner.", status.learner() ? 1 : 0);
        families.gauge(
                "akkad_standby_mode",
                "The cluster's mode in a migration: 0 serving, 1 standby, 2 held, 3 fenced, 4 aborting.",
                status.mode().ordinal());
        families.gauge("etcd_server_proposals_committed_total", "Entries committed.", raft.committed());
        families.gauge("etcd_server_proposals_applied_total", "Entries applied.", raft.applied());
        families.counter("etcd_server_leader_changes_seen_total", "Changes of leader seen.", raft.leaderChanges());
    }

    private static void store(MetricFamilies families, MemberStatus.Store store) {
        long quota = store.quotaBytes();
        for (String prefix : new String[] {"etcd_mvcc_", "etcd_debugging_mvcc_"}) { // the second is etcd 3.4's
            families.gauge(prefix + "db_total_size_in_bytes", "Bytes of the store on disk.", store.sizeBytes());
        }
        families.gauge(
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "Bytes of the store that are in use.",
                store.sizeInUseBytes());
        families.gauge("etcd_server_quota_backend_bytes", "Quota of the store.", quota == 0 ? -1 : quota);
        families.gauge(
                "akkad_quota_used_ratio",
                "The used share of the quota; at 1, NOSPACE is raised. 0 without a quota.",
                quota <= 0 ? 0 : (double) store.quotaUsedBytes() / quota);
        families.gauge("etcd_debugging_mvcc_current_revision", "Current revision.", store.revision());
        families.gauge(
                "etcd_debugging_mvcc_compact_revision", "Revision of the last compaction.", store.compactRevision());
    }
}
