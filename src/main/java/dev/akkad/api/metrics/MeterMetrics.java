package dev.akkad.api.metrics;

import static dev.akkad.api.metrics.MetricFamilies.MILLISECONDS;
import static dev.akkad.api.metrics.MetricFamilies.SECONDS;
import static dev.akkad.api.metrics.MetricFamilies.UNSCALED;

import dev.akkad.base.tls.Validity;
import dev.akkad.member.health.meter.AutopilotLog;
import dev.akkad.member.health.meter.KeyMeters;
import dev.akkad.member.health.meter.LeaseMeters;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.health.meter.PortMeters;
import dev.akkad.member.health.meter.RaftMeters;
import dev.akkad.member.health.meter.ReadMeters;
import dev.akkad.member.health.meter.StoreMeters;
import dev.akkad.member.health.meter.WatchMeters;
import java.time.Instant;
import java.util.Map;

/** The member's meters under etcd's metric names, or under {@code akkad_*} where etcd has no equivalent. */
final class MeterMetrics {
    private final MetricFamilies families;

    MeterMetrics(MetricFamilies families) {
        this.families = families;
    }

    void write(MemberMeters meters) {
        keys(meters.keys());
        applies(meters.keys());
        compactions(meters.keys());
        reads(meters.reads());
        leases(meters.leases());
        watches(meters.watches());
        raft(meters.raft());
        store(meters.store());
        certificates(meters.ports());
        autopilot(meters.autopilot());
    }

    private void autopilot(AutopilotLog log) {
        families.counters(
                "akkad_autopilot_steps_total", "Steps that the autopilot has taken.", "rule", log.steps.all());
        families.counters(
                "akkad_autopilot_waits_total",
                "Times that the autopilot had to wait; each reason counts once a minute.",
                "rule",
                log.waits.all());
        families.gauge(
                "akkad_autopilot_waiting_seconds",
                "For how long a join, repair or promotion has waited without a step.",
                log.longestWait(System.currentTimeMillis()).millis() / 1000);
        families.gauge(
                "akkad_autopilot_paused", "Whether an operator has paused the autopilot.", log.isPaused() ? 1 : 0);
        families.gauge(
                "akkad_autopilot_files_aside",
                "Whether member.damaged exists, which blocks the next repair.",
                log.hasFilesAside() ? 1 : 0);
    }

    private void certificates(PortMeters ports) {
        for (PortMeters.Port port : PortMeters.Port.values()) {
            Validity validity = ports.certificate(port).orElse(new Validity(Instant.EPOCH, Instant.EPOCH));
            families.gauges(
                            "akkad_certificate_expiry_timestamp_seconds",
                            "When the certificate that must be renewed first expires; 0 without TLS.")
                    .add(validity.notAfter().getEpochSecond(), "port", port.text());
            families.gauges(
                            "akkad_certificate_renewal_timestamp_seconds",
                            "When a certificate is due for renewal; 0 without TLS.")
                    .add(validity.renewalDue().getEpochSecond(), "port", port.text());
        }
    }

    private void keys(KeyMeters keys) {
        for (String prefix : new String[] {"etcd_mvcc_", "etcd_debugging_mvcc_"}) { // the second is etcd 3.4's
            families.counter(prefix + "put_total", "Puts, those in transactions among them.", keys.puts);
            families.counter(prefix + "delete_total", "Deletes, those in transactions among them.", keys.deletes);
            families.counter(prefix + "txn_total", "Requests of several operations.", keys.txns);
            families.counter(prefix + "range_total", "Ranges, those in transactions among them.", keys.ranges);
        }
        families.gauge("etcd_debugging_mvcc_keys_total", "Keys that exist now.", keys.live());
        families.gauge("etcd_debugging_auth_revision", "Revision of users and roles.", keys.authRevision());
        families.gauge("etcd_debugging_mvcc_total_put_size_in_bytes", "Bytes of keys and values put.", keys.putBytes);
    }

    private void applies(KeyMeters keys) {
        families.counter("etcd_server_slow_apply_total", "Requests whose applying took too long.", keys.slowApplies);
        MetricFamilies.Family durations =
                families.histograms("etcd_server_apply_duration_seconds", "Seconds it took to apply one request.");
        Map.of("true", keys.applied, "false", keys.refused)
                .forEach((success, byOp) -> byOp.all()
                        .forEach((op, values) -> durations.addHistogram(
                                SECONDS, values, "version", "v3", "op", op, "success", success)));
        families.histogram(
                "akkad_apply_batch_entries", "Log entries applied in one batch.", UNSCALED, keys.batchEntries);
    }

    private void compactions(KeyMeters keys) {
        families.counter(
                "etcd_debugging_mvcc_db_compaction_keys_total",
                "Revisions that compactions removed.",
                keys.compactedRevisions);
        families.gauge(
                "etcd_debugging_mvcc_db_compaction_last",
                "When the last compaction finished, in seconds since 1970; 0 = none since the start.",
                keys.lastCompactionSeconds.get());
        families.histogram(
                "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds",
                "Milliseconds that one step of a compaction held up requests.",
                MILLISECONDS,
                keys.indexCompactionPauses);
        families.histogram(
                "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds",
                "Milliseconds that one step of a compaction held up requests.",
                MILLISECONDS,
                keys.compactionPauses);
        families.histogram(
                "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
                "Milliseconds that compactions took from the first step to the last.",
                MILLISECONDS,
                keys.compactions);
    }

    private void reads(ReadMeters reads) {
        families.histograms(
                "etcd_server_range_duration_seconds",
                "Seconds it took to read one range.",
                SECONDS,
                "success",
                Map.of("true", reads.served, "false", reads.refused));
        families.gauge(
                "etcd_mvcc_db_open_read_transactions", "Reads under way.", reads.began.sum() - reads.ended.sum());
        families.counter(
                "etcd_server_slow_read_indexes_total",
                "Rounds of linearizable reads that were not confirmed in time.",
                reads.slowRounds);
        families.counter(
                "etcd_server_read_indexes_failed_total",
                "Rounds of linearizable reads that lost their leader.",
                reads.failedRounds);
        families.histogram("etcd_mvcc_hash_duration_seconds", "Seconds a hash took.", SECONDS, reads.hashes);
        families.histogram(
                "etcd_mvcc_hash_rev_duration_seconds", "Seconds a hash at a revision took.", SECONDS, reads.keyHashes);
        families.histogram(
                "akkad_read_batch_requests",
                "Linearizable reads that shared one confirmation by the leader.",
                UNSCALED,
                reads.batchReads);
    }

    private void leases(LeaseMeters leases) {
        families.counter("etcd_debugging_lease_granted_total", "Leases granted.", leases.granted);
        families.counter("etcd_debugging_lease_revoked_total", "Leases revoked.", leases.revoked);
        families.counter("etcd_debugging_lease_renewed_total", "Renewals, seen by the leader.", leases.renewed);
        families.counter("etcd_debugging_server_lease_expired_total", "Leases that expired.", leases.expired);
        families.histogram(
                "etcd_debugging_lease_ttl_total", "TTLs of granted leases, in seconds.", UNSCALED, leases.ttlSeconds);
    }

    private void watches(WatchMeters watches) {
        families.gauge("akkad_watch_sessions", "Watch streams that the member serves.", watches.sessions);
        families.gauge("etcd_debugging_mvcc_watch_stream_total", "Watch streams.", watches.sessions);
        families.gauge("etcd_debugging_mvcc_watcher_total", "Open watches.", watches.watchers);
        families.gauge("etcd_debugging_mvcc_slow_watcher_total", "Watches that lag behind.", watches.slowWatchers);
        families.gauge(
                "etcd_debugging_mvcc_pending_events_total",
                "Events that wait for a client to take them.",
                watches.pendingEvents);
        families.counter("etcd_debugging_mvcc_events_total", "Events sent to watchers.", watches.sentEvents);
        watchSends(watches);
    }

    private void watchSends(WatchMeters watches) {
        String prefix = "etcd_debugging_server_watch_send_loop_";
        families.histogram(
                prefix + "watch_stream_duration_seconds",
                "Seconds from a watch session's hand-over of a response with events until it was written.",
                SECONDS,
                watches.eventSends);
        families.histogram(
                prefix + "watch_stream_duration_per_event_seconds",
                "Seconds until a watch response was written, divided by its events.",
                SECONDS,
                watches.sendsPerEvent);
        families.histogram(
                prefix + "control_stream_duration_seconds",
                "Seconds until it was written that a watch is created or cancelled.",
                SECONDS,
                watches.controlSends);
        families.histogram(
                prefix + "progress_duration_seconds",
                "Seconds until a progress notification was written.",
                SECONDS,
                watches.progressSends);
    }

    private void raft(RaftMeters raft) {
        families.histogram(
                "etcd_disk_wal_fsync_duration_seconds",
                "Seconds one synced write of the journal took.",
                SECONDS,
                raft.journalSyncs);
        families.gauge("etcd_server_proposals_pending", "Proposals not answered yet.", raft.proposalsPending());
        families.counter("etcd_server_proposals_failed_total", "Proposals that failed.", raft.proposalsFailed);
        families.counter("etcd_server_heartbeat_send_failures_total", "Heartbeats sent too late.", raft.lateHeartbeats);
        families.gauge(
                "etcd_server_snapshot_apply_in_progress_total",
                "Whether a received snapshot is being put in the store's place.",
                raft.adopting);
        families.gauge("etcd_disk_wal_write_bytes_total", "Bytes written to the journal.", raft.journalBytes);
        families.histogram(
                "etcd_disk_wal_write_duration_seconds",
                "Seconds a write of the journal took, encoding and sync included.",
                SECONDS,
                raft.journalWrites);
        families.gauge(
                "akkad_entries_ahead_of_disk",
                "Entries that are applied before the journal has them.",
                raft.aheadOfDisk.get());
        families.gauge(
                "akkad_followers_commit",
                "1 while this member leads, and lets its followers commit without a second round trip.",
                raft.announces.get() ? 1 : 0);
        families.histogram(
                "akkad_journal_batch_entries",
                "Log entries in one write of the journal.",
                UNSCALED,
                raft.journalEntries);
        families.counters(
                "akkad_actor_starts_total",
                "Starts of each actor; above 1, it has failed and restarted.",
                "actor",
                raft.lives.all());
    }

    private void store(StoreMeters store) {
        families.gauge(
                "akkad_store_last_scrub_timestamp_seconds",
                "When all stored values were last verified, in seconds since 1970; 0 = not since the start.",
                store.lastScrubSeconds.get());
        families.gauge(
                "etcd_disk_defrag_inflight",
                "Whether the store is being defragmented; it serves meanwhile.",
                store.isDefragmenting() ? 1 : 0);
        families.histogram(
                "etcd_disk_backend_defrag_duration_seconds",
                "Seconds one defragmentation took.",
                SECONDS,
                store.defragmentations);
        families.histogram(
                "etcd_disk_backend_commit_duration_seconds",
                "Seconds one commit of the store took.",
                SECONDS,
                store.commits);
        families.histogram(
                "etcd_debugging_disk_backend_commit_write_duration_seconds",
                "Seconds one commit of the store took: it is all writing.",
                SECONDS,
                store.commits);
        families.histogram(
                "etcd_disk_backend_snapshot_duration_seconds",
                "Seconds it took to send a snapshot of the store.",
                SECONDS,
                store.snapshots);
        families.histogram(
                "etcd_snap_db_save_total_duration_seconds",
                "Seconds it took to receive and sync a snapshot.",
                SECONDS,
                store.snapshotsReceived);
        families.histogram(
                "etcd_snap_db_fsync_duration_seconds",
                "Seconds the sync of a received snapshot took.",
                SECONDS,
                store.snapshotSyncs);
    }
}
