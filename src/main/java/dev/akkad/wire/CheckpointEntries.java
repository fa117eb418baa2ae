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
 * Lease checkpoints as entries of the log.
 *
 * <p>No lease has the id 0, which is used twice. Its checkpoint carries the index that the leader had seen, for which
 * etcd's schema has no field. And the entry revokes it: the first release, which fails on an entry without a request
 * that it knows, applies that to no effect, so a member can go back to it with checkpoints in its log.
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
