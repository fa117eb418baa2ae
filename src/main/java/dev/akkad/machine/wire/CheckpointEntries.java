package dev.akkad.machine.wire;

import dev.akkad.machine.lease.Checkpoint;
import dev.akkad.machine.request.LastBackup;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseCheckpoint;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseCheckpointRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes lease checkpoints in log entries.
 *
 * <p>The unused lease id 0 serves two purposes. Its checkpoint carries the leader's applied index, for which etcd's
 * schema has no field. And the entry also revokes lease 0: the first release fails on an entry without a known request
 * but applies this one as a no-op, so a member can be rolled back with checkpoints in its log.
 *
 * <p>A backup's report is three checkpoints of lease 0: its two numbers, then 0. Older releases read that as no
 * checkpoints from an earlier leader and change nothing, so it needs no protocol and prevents no downgrade.
 */
final class CheckpointEntries {
    private CheckpointEntries() {}

    static InternalRaftRequest.Builder into(InternalRaftRequest.Builder entry, Request.LeaseCheckpoint request) {
        LeaseCheckpointRequest.Builder all = LeaseCheckpointRequest.newBuilder()
                .addCheckpoints(LeaseCheckpoint.newBuilder().setRemainingTTL(request.seenIndex()));
        for (Checkpoint checkpoint : request.checkpoints()) {
            all.addCheckpoints(LeaseCheckpoint.newBuilder()
                    .setID(checkpoint.leaseId())
                    .setRemainingTTL(checkpoint.remainingSeconds()));
        }
        return entry.setLeaseCheckpoint(all).setLeaseRevoke(LeaseRevokeRequest.getDefaultInstance());
    }

    static InternalRaftRequest.Builder backupInto(InternalRaftRequest.Builder entry, Request.ReportBackup report) {
        LastBackup backup = report.backup();
        List<Checkpoint> rest = List.of(new Checkpoint(0, backup.staleAfterMillis()), new Checkpoint(0, 0));
        return into(entry, new Request.LeaseCheckpoint(backup.completeUntilMillis(), rest));
    }

    static Request of(LeaseCheckpointRequest all) {
        if (all.getCheckpointsCount() > 1 && all.getCheckpoints(1).getID() == 0) {
            return new Request.ReportBackup(new LastBackup(
                    all.getCheckpoints(0).getRemainingTTL(),
                    all.getCheckpoints(1).getRemainingTTL()));
        }
        long seenIndex = 0;
        List<Checkpoint> checkpoints = new ArrayList<>();
        for (LeaseCheckpoint each : all.getCheckpointsList()) {
            if (each.getID() == 0) {
                seenIndex = each.getRemainingTTL();
            } else {
                checkpoints.add(new Checkpoint(each.getID(), each.getRemainingTTL()));
            }
        }
        return new Request.LeaseCheckpoint(seenIndex, checkpoints);
    }
}
