package dev.akkad.api.metrics;

import static dev.akkad.api.metrics.MetricFamilies.SECONDS;

import dev.akkad.member.health.meter.PeerMeters;

/** {@code etcd_network_*} between members. */
final class PeerMetrics {
    private final MetricFamilies families;
    private final String self;

    /** @param self this member's id in hexadecimal */
    PeerMetrics(MetricFamilies families, String self) {
        this.families = families;
        this.self = self;
    }

    void write(PeerMeters peers) {
        families.counters("etcd_network_peer_sent_bytes_total", "Bytes sent to each member.", "To", peers.sentBytes());
        families.counters(
                "etcd_network_peer_received_bytes_total",
                "Bytes received from each member.",
                "From",
                peers.receivedBytes());
        families.counters(
                "etcd_network_peer_sent_failures_total",
                "Seconds in which a member did not answer, and messages that had nowhere to go.",
                "To",
                peers.sendFailures.all());
        families.counters(
                "etcd_network_peer_received_failures_total",
                "Messages that could not be read.",
                "From",
                peers.receiveFailures.all());
        families.histograms(
                "etcd_network_peer_round_trip_time_seconds",
                "Seconds until a member answered.",
                SECONDS,
                "To",
                peers.roundTrips.all());
        families.counter(
                "akkad_peer_cluster_mismatches_total",
                "Messages from members of another cluster.",
                peers.otherClusters());
        families.counters(
                "akkad_peer_dropped_messages_total",
                "Messages to or from other members that were dropped.",
                "reason",
                peers.drops.all());
        links(peers);
        snapshots("send", "To", peers.sentSnapshots);
        snapshots("receive", "From", peers.receivedSnapshots);
    }

    private void links(PeerMeters peers) {
        MetricFamilies.Family active =
                families.gauges("etcd_network_active_peers", "Whether each other member answers.");
        MetricFamilies.Family known = families.gauges("etcd_network_known_peers", "1 for each member of the cluster.");
        MetricFamilies.Family disconnects =
                families.counters("etcd_network_disconnected_peers_total", "How often a member ceased to answer.");
        known.add(1, "Local", self, "Remote", self);
        peers.active().forEach((peer, isActive) -> {
            active.add(isActive ? 1 : 0, "Local", self, "Remote", peer);
            known.add(1, "Local", self, "Remote", peer);
        });
        peers.disconnects.all().forEach((peer, count) -> disconnects.add(count, "Local", self, "Remote", peer));
    }

    private void snapshots(String direction, String label, PeerMeters.SnapshotMeters snapshots) {
        String prefix = "etcd_network_snapshot_" + direction;
        families.counters(prefix + "_success", "Snapshots transferred.", label, snapshots.successes.all());
        families.counters(prefix + "_failures", "Snapshots that failed.", label, snapshots.failures.all());
        families.gauges(prefix + "_inflights_total", "Snapshots under way.", label, snapshots.inFlight.all());
        families.histograms(
                prefix + "_total_duration_seconds",
                "Seconds a snapshot took.",
                SECONDS,
                label,
                snapshots.durations.all());
    }
}
