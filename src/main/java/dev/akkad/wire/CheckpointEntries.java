package dev.akkad.wire;

import dev.akkad.lease.Checkpoint;
import dev.akkad.machine.Request;
import dev.akkad.wire.pb.etcdserverpb.InternalRaftRequest;
import dev.akkad.wire.pb.etcdserverpb.LeaseCheckpoint;
import dev.akkad.wire.pb.etcdserverpb.LeaseCheckpointRequest;
import dev.akkad.wire.pb.etcdserverpb.LeaseRevokeRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes lease checkpoints in log entries.
 *
 * <p>The unused lease id 0 serves two purposes. Its checkpoint carries the leader's applied index, for which etcd's
 * schema has no field. And the entry also revokes lease 0: the first release fails on an entry without a known request
 * but applies this one as a no-op, so a member can be rolled back with checkpoints in its log.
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

    static Request.LeaseCheckpoint of(LeaseCheckpointRequest all) {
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
